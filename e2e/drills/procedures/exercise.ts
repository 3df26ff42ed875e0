import { Scene, type Setup } from '../scene.ts';
import { Writer } from './writer.ts';

/** Work on real servers that follows the manual, or the steps of the Members page. */
export interface Exercise {
  readonly name: string;
  readonly members: number;
  /** Starts the members itself, and resolves to a summary. */
  follow(scene: Scene, writer: Writer): Promise<string>;
}

export async function runExercise({ name, members, follow }: Exercise, setup: Setup): Promise<string> {
  const scene = await Scene.create(name, members, setup);
  try {
    return await follow(scene, new Writer(scene));
  } finally {
    await scene.end();
  }
}
