import assert from 'node:assert/strict';
import type { FixStep } from '@vivarium/contract';
import { fatesOf, outcomeOf } from '../../../src/backups/compare/missing-writes.ts';
import { type ModelEnsemble, ModelServer } from './model-ensemble.ts';
import { lackedBy, readerOf, treeOf, type Write, type Writes } from './model-tree.ts';

type Servers = readonly ModelServer[];

/** Above every epoch that the model reaches by elections. */
const EPOCH_MARGIN = 1_000;
const STAGE_STEPS_MAX = 8;

const endsStage = ({ text }: FixStep): boolean => text.en.startsWith('Run "vivarium doctor" again');

/** Carries out one plan on a model, and throws if a step breaks a promise of the planner. */
export class ModelOperator {
  readonly #ensemble: ModelEnsemble;
  /** Set if the plan is that of opened files, which cannot know who runs. */
  readonly #opensFiles: boolean;
  readonly #knowsDamage: boolean;
  /** Backups of memories, and copies of files. */
  readonly #saved = new Map<ModelServer, Writes>();
  readonly #copied = new Map<ModelServer, Writes>();
  readonly #movedAside: Write[] = [];
  /** Lost writes that a comparison has listed as changed. The operator cannot tell, and only keeps their copy. */
  readonly #doubted = new Set<Write>();
  readonly #compared = new Set<ModelServer>();
  /** Members that were seen to serve since the last stop. */
  readonly #confirmed = new Set<ModelServer>();
  /** The member for which HOST:PORT stands. */
  #leader: ModelServer | undefined;
  #restored: Writes | null = null;
  #owesComparison = false;
  #hasSeenSides = false;
  /** Set if the operator has chosen to replace the data of all members, including those that cannot come back. */
  #isRollback = false;

  constructor(ensemble: ModelEnsemble, { opensFiles, hasLogs }: Record<'opensFiles' | 'hasLogs', boolean>) {
    this.#ensemble = ensemble;
    this.#opensFiles = opensFiles;
    this.#knowsDamage = hasLogs && !opensFiles;
  }

  rollBackTo(backup: Writes): void {
    this.#restored = backup;
    this.#isRollback = true;
  }

  /** Returns the writes in copies that the plan, which has ended at this step, said to keep. */
  keptAt(end: FixStep | null): Write[] {
    const backups = [...this.#saved.values(), ...this.#copied.values()].flatMap((writes) => [...writes]);
    const doubted = [...backups, ...this.#movedAside].filter((write) => this.#doubted.has(write));
    return end?.check?.en.includes('keep any backup') ? [...backups, ...doubted] : doubted;
  }

  /** Resolves to the step at which the plan ends; null if it ends with running `doctor` again. */
  async follow(steps: readonly FixStep[]): Promise<FixStep | null> {
    let inStage = 0;
    for (const step of steps) {
      assert.ok(++inStage <= STAGE_STEPS_MAX, 'a stage is too long');
      if (endsStage(step)) inStage = 0;
      const isForAll = step.members.length === 0 && step.text.en.includes('every member');
      const servers = isForAll
        ? this.#ensemble.servers
        : step.members.flatMap((address) => this.#named(address));
      if (!(await this.#take(step, servers))) return step;
      if (step.action.kind !== 'look') this.#ensemble.settle();
    }
    assert.ok(!this.#owesComparison, 'the tree is not compared afterwards');
    const last = steps.at(-1) as FixStep;
    if (endsStage(last)) {
      assert.ok(this.#ensemble.hasClients, 'the applications stay stopped');
      return null;
    }
    assert.ok(this.#saved.size > 0, 'ends without a backup');
    for (const head of this.#hasSeenSides ? this.#ensemble.heads : [])
      assert.ok(
        !head.isReachable || this.#saved.get(head)?.size === head.memory?.size,
        'leaves a split without all its writes saved',
      );
    return last;
  }

  #named(text: string): ModelServer[] {
    if (!/HOST.PORT/.test(text))
      return this.#ensemble.servers.filter(
        ({ id }) => text.includes(`10.0.0.${id}`) || text.includes(`zk-${id}`),
      );
    this.#leader ??= this.#ensemble.heads[0];
    return [this.#leader ?? assert.fail('needs a leader, and there is none')];
  }

  /** Returns false if the check of the step fails. */
  #take({ action, text, check }: FixStep, servers: Servers): boolean | Promise<boolean> {
    switch (action.kind) {
      case 'look':
        this.#hasSeenSides ||= /(znodes .*zxid .*client.*){2}/.test(text.en);
        return true;
      case 'wait':
        for (const each of servers) this.#confirmed.add(each);
        return servers.every(({ head }) => head !== null);
      case 'stop':
        if (text.en.includes('permanently')) this.#retire(servers);
        else this.#stop(servers);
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
        if (!text.en.includes('that still serves')) return this.#save(servers);
        if (servers.some(({ head, isUnlinked }) => head === null && isUnlinked)) return false;
        return this.#save(this.#ensemble.serving);
      case 'run':
        return this.#run(action.command, servers);
      case 'byHand':
        if (check?.en.includes('serves too, stop here') && servers.some(({ head }) => head !== null))
          return false;
        return this.#byHand(action.task, servers);
      default:
        this.#edit(action, servers);
        return true;
    }
  }

  #save(servers: Servers): true {
    for (const each of servers) {
      assert.ok(each.head, 'saves a member that does not serve');
      this.#saved.set(each, new Set(each.memory));
    }
    return true;
  }

  #byHand(task: string, servers: Servers): boolean {
    if (task === 'expectOutage') return servers.every(({ head, isUnlinked }) => head === null && !isUnlinked);
    if (task === 'expectOthers') {
      const others = this.#ensemble.servers.filter((each) => !servers.includes(each));
      this.#leader = others.find((each) => each.head === each && !each.active.isAlone);
      return others.every(({ head }) => head === this.#leader);
    }
    if (task === 'freeSpace') for (const each of servers) each.isDiskFull = false;
    else if (task !== 'prepareServer') this.#ensemble.hasClients = task === 'startClients';
    return true;
  }

  #edit(action: FixStep['action'], servers: Servers): void {
    const highest = Math.max(...this.#ensemble.servers.map(({ settings }) => settings.maxBuffer));
    for (const { settings } of servers) {
      if (action.kind === 'raise') {
        assert.ok((action.to ?? highest) >= settings.maxBuffer, 'lowers jute.maxbuffer');
        settings.maxBuffer = action.to ?? highest;
      }
      if (action.kind === 'configure') {
        Object.assign(settings, action.set, { trustsLogs: 'snapshot.trust.empty' in action.set });
        settings.isAlone &&= !Object.keys(action.set).some((key) => key.startsWith('server.'));
      }
    }
  }

  #stop(servers: Servers): void {
    const { serving, servers: all } = this.#ensemble;
    assert.ok(
      this.#opensFiles || servers.every(({ isReachable }) => isReachable),
      'stops a member that is out of sight',
    );
    if (servers.some((each) => serving.includes(each))) {
      assert.ok(this.#isRollback || serving.length === all.length, 'stops a member while another is missing');
      assert.ok(this.#saved.size > 0, 'stops a member without a backup');
    }
    for (const each of servers) each.stop();
    this.#confirmed.clear();
    this.#ensemble.settle();
    const isOutage = serving.length > 0 && this.#ensemble.serving.length === 0;
    assert.ok(!isOutage || !this.#ensemble.hasClients, 'ends the quorum while applications write');
  }

  /** Stops members, and puts new machines in their place. */
  #retire(servers: Servers): void {
    for (const each of servers) {
      assert.ok(each.head !== null || this.#compared.has(each), 'gives up files that were not compared');
      assert.ok(
        this.#ensemble.servers.every((other) => other === each || this.#confirmed.has(other)),
        'gives up a member without a look at the others',
      );
      // The operator has seen on its machine that it does not serve.
      each.isReachable ||= each.head === null;
      this.#stop([each]);
      this.#movedAside.push(...(each.disk ?? []));
      Object.assign(each, new ModelServer(each.id));
    }
  }

  #start(servers: Servers): boolean {
    this.#owesComparison = true;
    const { servers: all } = this.#ensemble;
    assert.ok(
      this.#saved.size > 0 || servers.every(({ disk }) => disk !== null),
      'lets a member without files vote on the tree',
    );
    const usable = all.filter(
      ({ damage, isReachable, settings }) => damage === null || settings.trustsLogs || !isReachable,
    );
    assert.ok(!this.#knowsDamage || usable.length > all.length / 2, 'starts members that cannot be a quorum');
    assert.ok(!this.#knowsDamage || !servers.some(({ isAhead }) => isAhead), 'starts a member that is ahead');
    for (const each of servers) {
      each.start();
      this.#ensemble.settle();
    }
    return servers.every(({ head }) => head !== null);
  }

  async #run(command: string, servers: Servers): Promise<boolean> {
    if (command === 'ls version-2/log.*') return servers.every(({ disk }) => disk !== null);
    if (command.endsWith('--with RESTORED'))
      for (const each of servers) {
        assert.ok(this.#copied.has(each), 'no such backup');
        this.#compared.add(each);
      }
    else if (command.startsWith('vivarium compare')) await this.#compare(command, servers);
    else if (command.startsWith('vivarium restore')) this.#restore(command);
    else if (command.startsWith('vivarium repair'))
      this.#restored = new Set((this.#named(command)[0] ?? this.#ensemble.servers[0])?.disk);
    else if (command.startsWith('mkdir COPY'))
      for (const each of servers) this.#copied.set(each, new Set(each.disk));
    else if (command.includes('mv version-2')) this.#moveAside(servers);
    else if (command.startsWith('cp -R RESTORED'))
      for (const each of servers) {
        assert.equal(each.disk, null, 'mixes restored files with old ones');
        [each.disk, each.epoch] = [new Set(this.#restored), EPOCH_MARGIN];
      }
    else assert.match(command, /^(mkdir -p|echo \d > myid|test -e version-2\/log|ls version-2\/snapshot)/);
    return true;
  }

  /** Runs the real comparison, and restores only what it lists as lost. */
  async #compare(command: string, servers: Servers): Promise<void> {
    const [sources = '', address = ''] = command.split('--connect');
    const [target] = this.#named(address);
    assert.ok(target?.head, 'compares with a member that does not serve');
    const isExact = command.endsWith('--exact');
    assert.ok(!isExact || !this.#ensemble.hasClients, 'compares exactly while applications write');
    assert.ok(isExact || !this.#isRollback, 'takes undone writes for changes by clients');
    const isOfFiles = sources.includes('DATA_DIR');
    const backups = sources.includes('COPY') ? this.#copied : this.#saved;
    const named = sources.includes('saved/*') ? [...this.#saved.keys()] : this.#named(sources);
    for (const owner of servers.length > 0 ? servers : named) {
      const copy = isOfFiles ? new Set(owner.disk) : (backups.get(owner) ?? assert.fail('no such backup'));
      this.#compared.add(owner);
      const lost = lackedBy(target.memory, this.#ensemble.acknowledged).filter((write) => copy.has(write));
      if (lost.length === 0) continue;
      const fates = await fatesOf(treeOf(copy), readerOf(treeOf(target.memory ?? [])), isExact);
      if (outcomeOf(fates) === 'complete') continue;
      const listed = [...fates.missing, ...fates.different, ...fates.undeleted];
      for (const write of lost)
        if (listed.includes(write.path)) this.#ensemble.write(target.head, write);
        else if (fates.changed.includes(write.path)) this.#doubted.add(write);
    }
    this.#confirmed.add(target);
    this.#owesComparison &&= isOfFiles;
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
      assert.ok(!each.isAhead || this.#opensFiles, 'empties a member that is ahead');
      const isRebuilt = this.#restored !== null && !this.#isRollback;
      assert.ok(isRebuilt || this.#compared.has(each), 'moves files that were not compared');
      this.#movedAside.push(...(each.disk ?? []));
      each.empty();
    }
  }
}
