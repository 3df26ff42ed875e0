import assert from 'node:assert/strict';
import type { FixStep } from '@vivarium/contract';
import type { ModelEnsemble, ModelServer, Writes } from './model-ensemble.ts';

type Servers = readonly ModelServer[];

/** Above every epoch that the model reaches by elections. */
const EPOCH_MARGIN = 1_000;

/** Carries out one stage on a model, and throws if a step breaks a promise of the planner. */
export class ModelOperator {
  readonly #ensemble: ModelEnsemble;
  readonly #saved = new Map<ModelServer, Writes>();
  /** Members that were seen to serve since the last stop. */
  readonly #confirmed = new Set<ModelServer>();
  #restored: Writes | null = null;
  #owesComparison = false;
  #hasSeenSides = false;

  constructor(ensemble: ModelEnsemble) {
    this.#ensemble = ensemble;
  }

  /** The writes in the backups of this stage. */
  get saved(): string[] {
    return [...this.#saved.values()].flatMap((writes) => [...writes]);
  }

  /** Returns the step at which the plan ends; null if it ends with running `doctor` again. */
  follow(steps: readonly FixStep[]): FixStep | null {
    for (const step of steps) {
      const servers = step.members.flatMap((address) => this.#named(address));
      if (this.#take(step, servers) === false) return step;
      this.#ensemble.settle();
    }
    assert.ok(!this.#owesComparison, 'the tree is not compared afterwards');
    const last = steps.at(-1) as FixStep;
    if (!last.text.en.startsWith('Run "vivarium doctor" again')) return last;
    assert.ok(this.#ensemble.hasClients, 'the applications stay stopped');
    return null;
  }

  #named(text: string): ModelServer[] {
    return this.#ensemble.servers.filter(({ id }) => text.includes(`10.0.0.${id}`));
  }

  /** Returns false if the check of the step fails. */
  #take({ action, text }: FixStep, servers: Servers): boolean {
    switch (action.kind) {
      case 'look':
        this.#hasSeenSides ||= /(znodes .*zxid .*client.*){2}/.test(text.en);
        return true;
      case 'wait':
        for (const each of servers) this.#confirmed.add(each);
        return servers.every(({ head }) => head !== null);
      case 'stop':
        this.#stop(servers);
        return true;
      case 'start':
        return this.#start(servers);
      case 'restart':
        assert.ok(
          this.#ensemble.servers.every((each) => servers.includes(each) || this.#confirmed.has(each)),
          'restarts without a look at the others',
        );
        return servers.every((each) => {
          this.#stop([each]);
          return this.#start([each]);
        });
      case 'export':
        for (const each of servers)
          this.#saved.set(
            each,
            new Set(each.head === null ? assert.fail('saves a member that does not serve') : each.memory),
          );
        return true;
      case 'run':
        return this.#run(action.command, servers);
      default:
        this.#edit(action, servers);
        return true;
    }
  }

  #edit(action: FixStep['action'], servers: Servers): void {
    const highest = Math.max(...this.#ensemble.servers.map(({ settings }) => settings.maxBuffer));
    if (action.kind === 'byHand' && action.task !== 'freeSpace')
      this.#ensemble.hasClients = action.task === 'startClients';
    for (const server of servers) {
      const { settings } = server;
      if (action.kind === 'byHand') server.isDiskFull = false;
      if (action.kind === 'raise') {
        assert.ok((action.to ?? highest) >= settings.maxBuffer, 'lowers jute.maxbuffer');
        settings.maxBuffer = action.to ?? highest;
      }
      if (action.kind === 'configure') {
        Object.assign(settings, action.set, { trustsLogs: 'snapshot.trust.empty' in action.set });
        settings.isAlone &&= !('server.1' in action.set);
      }
    }
  }

  #stop(servers: Servers): void {
    const { serving, servers: all } = this.#ensemble;
    if (servers.some((each) => serving.includes(each))) {
      assert.equal(serving.length, all.length, 'stops a member while another is missing');
      assert.ok(this.#saved.size > 0, 'stops a member without a backup');
      this.#owesComparison = true;
    }
    for (const each of servers) each.stop();
    this.#confirmed.clear();
    this.#ensemble.settle();
  }

  #start(servers: Servers): boolean {
    for (const each of servers) {
      each.start();
      this.#ensemble.settle();
    }
    return servers.every(({ head }) => head !== null);
  }

  #run(command: string, servers: Servers): boolean {
    if (command === 'ls version-2/log.*') return servers.every(({ disk }) => disk !== null);
    if (command.startsWith('vivarium compare')) this.#compare(command, servers);
    else if (command.startsWith('vivarium restore')) this.#restore(command);
    else if (command.startsWith('mkdir COPY'))
      for (const each of servers) this.#saved.set(each, new Set(each.disk));
    else if (command.includes('mv version-2')) this.#moveAside(servers);
    else if (command.startsWith('cp -R RESTORED'))
      for (const each of servers) {
        assert.equal(each.disk, null, 'mixes restored files with old ones');
        [each.disk, each.epoch] = [new Set(this.#restored), EPOCH_MARGIN];
      }
    else assert.match(command, /^(mkdir -p|echo \d > myid|test -e version-2\/log|ls version-2\/snapshot)/);
    return true;
  }

  /** Restores the writes that the comparison lists, as its check says. */
  #compare(command: string, servers: Servers): void {
    const [sources = '', address = ''] = command.split('--connect');
    const [target] = this.#named(address);
    assert.ok(target?.head, 'compares with a member that does not serve');
    const backups = (sources.includes('COPY') ? servers : this.#named(sources)).map(
      (each) => this.#saved.get(each) ?? assert.fail('no such backup'),
    );
    for (const copy of [...backups, ...servers.map(({ disk }) => disk)])
      for (const write of copy ?? [])
        if (!target.memory?.has(write)) this.#ensemble.write(target.head, write);
    this.#confirmed.add(target);
    if (backups.length > 0) this.#owesComparison = false;
  }

  #restore(command: string): void {
    const { heads } = this.#ensemble;
    const [named] = this.#named(command);
    assert.ok(heads.length === 1 || this.#hasSeenSides, 'does not show the sides');
    const givesUp = heads.some((each) => each !== named && each.memory?.size);
    assert.ok(named === undefined || !givesUp, 'gives up a side with data without asking');
    this.#restored = this.#saved.get(named ?? (heads[0] as ModelServer)) ?? assert.fail('no such backup');
  }

  #moveAside(servers: Servers): void {
    assert.ok(
      this.#restored !== null || this.#confirmed.size > 0,
      'moves files although no other copy is known',
    );
    for (const each of servers) {
      assert.equal(each.memory, null, 'moves the files of a running member');
      assert.ok(!each.damage?.includes('accepted epoch'), 'empties a member that is ahead');
      each.empty();
    }
    this.#owesComparison = true;
  }
}
