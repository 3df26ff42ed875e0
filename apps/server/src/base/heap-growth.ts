import { setFlagsFromString } from 'node:v8';

/**
 * Makes V8 collect garbage once the heap has grown by 40 %, for the rest of the process. By default it may wait until
 * the heap is four times its live size, and a large job or a fleet fills all of that. Do not call this at the start:
 * a changed flag invalidates the cached code of the built-in modules that are loaded later.
 */
export function limitHeapGrowth(): void {
  setFlagsFromString('--heap-growing-percent=40');
}
