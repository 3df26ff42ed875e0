import type { DeclaredAlerts, DeclaredDestination } from '@vivarium/config';
import type {
  AlertDelivery,
  AlertMessage,
  AlertsView,
  AlertView,
  DeliveryReason,
  FailoverSummary,
  MaintenanceWindow,
} from '@vivarium/contract';
import { UNITS_NAMED_MAX } from '@vivarium/contract';
import { HOUR_MS } from '@vivarium/timeline';
import { runDetached } from '../../base/detach.ts';
import { type RuleSetting, sendsAlerts } from '../engine/checks.ts';
import type { CollectorDeps } from '../engine/collector.ts';
import type { HealthEngine } from '../engine/engine.ts';
import { alertOf, alertsWithoutCheck, disabledAlerts, OVERLOADED } from '../rule-settings.ts';
import { AlertChannel } from './channel.ts';
import { type AlertEvent, FailoverEvents } from './events.ts';
import { localize } from './localize.ts';
import { hasSameAddress, isSameDestination, matchDestinations } from './match-destinations.ts';
import { messageFor, type Sender, testMessageFor } from './message-forms.ts';
import { type AlertChange, Notifier } from './notifier.ts';
import type { AlertsFile, StoredAlerts } from './stored-alerts.ts';
import { listSuppressions, type SuppressionSources } from './suppressions.ts';

/** Interval of resending firing alerts to Alertmanager, which expects repeats and decides itself when to notify. */
const RENEW_MS = 60_000;
/** Interval between saves of the alert state, which includes hourly samples of the znode count, ms. */
const SAVE_MS = HOUR_MS;
const RETAINED_MESSAGES_MAX = 50;

/** Sends notifications about findings that last. */
export interface Alerts {
  /** Returns the alert rules, what suppresses alerts, the firing alerts and the most recent messages. */
  view(): AlertsView;
  /**
   * Sends a test message to the destination with index `to`. Returns the reason for a failure, null on success, or
   * undefined if there is no such destination.
   */
  test(to: number): Promise<DeliveryReason | null | undefined>;
  /** Sends an alert for an event that has no duration, such as an admin's write without the required approval. */
  report(rule: 'no-approval', about: string): void;
  /** Sends an event to the destinations that have subscribed to its kind. */
  sendEvent(event: AlertEvent): void;
  /** Whether the configuration lets this ensemble send the alert about an overloaded process. */
  readonly mayReportOverload: boolean;
  readonly isReportingOverload: boolean;
  /** Fires that alert with the start of the overload, or resolves it with null. Repeated calls send nothing. */
  reportOverload(sinceMs: number | null): void;
  /**
   * Calls `listener` whenever an alert fires or resolves. The first listener also gets the alerts since the start.
   * Returns a function that unsubscribes.
   */
  onAlert(listener: (alert: AlertView) => void): () => void;
  close(): Promise<void>;
}

export interface AlertsDeps extends Pick<CollectorDeps, 'znodeCounts'> {
  readonly health: Pick<HealthEngine, 'onStep'>;
  readonly settings: readonly RuleSetting[];
  /** Alerts declared in the configuration file; null if there is no such file. */
  readonly declared: DeclaredAlerts | null;
  readonly alertsFile?: string | undefined;
  readonly failovers: () => readonly FailoverSummary[];
  /** Returns the active and the ended maintenance windows. */
  readonly windows: () => readonly MaintenanceWindow[];
  readonly suppressionSources: () => SuppressionSources;
  /** The ensemble's name, and its tag as `tag:PROD` if it has one. */
  readonly names: readonly [string, ...string[]];
  readonly connection: () => string;
  readonly wallMs: () => number;
  /** Returns the dashboard's base URL, for links in notifications. */
  readonly pageUrl: () => string;
}

export class AlertService implements Alerts {
  #deps: AlertsDeps;
  readonly #file: AlertsFile;
  readonly #endSteps: () => void;
  readonly #notifier: Notifier;
  /** The times at which the problems of firing alerts were found gone, as last saved. */
  #cleared = '';
  #channels: readonly AlertChannel[];
  readonly #listeners = new Set<(alert: AlertView) => void>();
  /** The alerts that came before the first listener, which subscribes while checks are already running. */
  #unheard: AlertView[] | null = [];
  readonly #timers: readonly ReturnType<typeof setInterval>[];
  /** Newest first. */
  #messages: readonly AlertMessage[];
  #overload: AlertView | null;

  constructor(deps: AlertsDeps, file: AlertsFile, stored: StoredAlerts) {
    const { health, declared } = deps;
    this.#deps = deps;
    this.#file = file;
    this.#notifier = new Notifier(stored.firing);
    const failovers = new FailoverEvents(
      stored.messages,
      deps.wallMs(),
      stored.messages.length >= RETAINED_MESSAGES_MAX,
    );
    this.#endSteps = health.onStep((results, view) => {
      this.#announce(this.#notifier.step(results, view));
      for (const event of failovers.take(deps.failovers(), deps.windows(), view.checkedAtMs))
        this.sendEvent(event);
    });
    this.#channels = (declared?.to ?? []).map((destination) => this.#openChannel(destination));
    this.#messages = stored.messages;
    this.#overload = stored.overload ?? null;
    for (const message of stored.messages.toReversed()) this.#send(message);
    if (!this.mayReportOverload) this.#endOverload({ isUnconfirmed: true });
    this.#timers = [setInterval(() => this.#renew(), RENEW_MS), setInterval(() => this.#save(), SAVE_MS)];
  }

  view(): AlertsView {
    const { settings, declared, names, alertsFile, suppressionSources } = this.#deps;
    const { firing } = this.#notifier;
    const rules = settings.flatMap((setting) => {
      const { rule, limit, alertAfterMs: forMs } = setting;
      const { name } = alertOf(rule);
      // A rule that only gives advice can have a finding of a higher level.
      const isShown = sendsAlerts(setting, rule.level) || firing.some(({ alert }) => alert.rule === name);
      return forMs !== null && isShown
        ? [
            {
              rule: name,
              forMs,
              limit,
              check: rule.id,
              title: rule.title,
              isAboutVivarium: rule.area === null,
            },
          ]
        : [];
    });
    return {
      rules: [
        ...rules,
        ...alertsWithoutCheck(declared, names).map((rule) => ({
          rule,
          forMs: 0,
          limit: null,
          isAboutVivarium: rule === OVERLOADED,
        })),
      ],
      suppressions: listSuppressions(settings, disabledAlerts(declared, names), suppressionSources()),
      ...(alertsFile !== undefined && { file: alertsFile }),
      firing: this.firing,
      messages: [...this.#messages],
      destinations: this.#channels.map(({ destination: { kind }, host, fault }) => ({
        kind,
        host,
        reason: fault,
      })),
    };
  }

  async test(to: number): Promise<DeliveryReason | null | undefined> {
    const channel = this.#channels[to];
    return channel?.try(testMessageFor(channel.destination, this.#sender, this.#deps.wallMs()));
  }

  report(rule: 'no-approval', about: string): void {
    if (!this.#isEnabled(rule)) return;
    const text = localize((t) => t.noApproval(about));
    this.#raise({
      rule,
      about,
      text,
      level: 'soon',
      value: null,
      sinceMs: this.#deps.wallMs(),
      endedMs: null,
    });
    this.#save();
  }

  sendEvent(event: AlertEvent): void {
    const subscribers = this.#channels.flatMap(({ destination }, to) =>
      destination.events?.includes(event.rule) ? to : [],
    );
    if (subscribers.length === 0) return;
    this.#notify(event, subscribers);
    this.#save();
  }

  get mayReportOverload(): boolean {
    return this.#isEnabled(OVERLOADED);
  }

  get isReportingOverload(): boolean {
    return this.#overload !== null;
  }

  reportOverload(sinceMs: number | null): void {
    const firing = this.#overload;
    if (sinceMs !== null && firing === null) {
      const text = localize((t) => t.overloaded);
      this.#overload = {
        rule: OVERLOADED,
        about: null,
        level: 'soon',
        value: null,
        text,
        sinceMs,
        endedMs: null,
      };
      this.#raise(this.#overload);
      this.#save();
    } else if (sinceMs === null) this.#endOverload({});
  }

  #endOverload(how: Pick<AlertView, 'isUnconfirmed'>): void {
    const firing = this.#overload;
    if (firing === null) return;
    this.#overload = null;
    this.#raise({ ...firing, ...how, endedMs: this.#deps.wallMs() });
    this.#save();
  }

  #isEnabled(rule: string): boolean {
    return alertsWithoutCheck(this.#deps.declared, this.#deps.names).includes(rule);
  }

  onAlert(listener: (alert: AlertView) => void): () => void {
    this.#listeners.add(listener);
    for (const alert of this.#unheard ?? []) listener(alert);
    this.#unheard = null;
    return () => this.#listeners.delete(listener);
  }

  /** Applies a reloaded configuration. A new address receives the alerts that are already firing; muted ones when their mute ends. */
  reconfigure(declared: DeclaredAlerts | null, settings: readonly RuleSetting[]): void {
    const before = this.#channels.map(({ destination }) => destination);
    this.#deps = { ...this.#deps, declared, settings };
    if (!this.mayReportOverload) this.#endOverload({ isUnconfirmed: true });
    this.#replaceChannels(declared?.to ?? []);
    const added = this.#channels.flatMap(({ destination }, to) =>
      before.some((old) => hasSameAddress(old, destination)) ? [] : to,
    );
    for (const alert of this.firing) {
      const unaware = added.filter((to) => !this.#isWaiting(alert, to));
      if (unaware.length === 0) continue;
      if (this.#notifier.findingsOf(alert)[0]?.mute) this.#notifier.makeReminderDue(alert);
      else this.#notify(alert, unaware);
    }
    if (added.length > 0) this.#save();
  }

  #isWaiting({ rule, about }: AlertView, destination: number): boolean {
    return this.#messages.some(
      ({ alert, deliveries }) =>
        alert.rule === rule &&
        alert.about === about &&
        deliveries.some(({ to, state }) => to === destination && state === 'waiting'),
    );
  }

  /** Unchanged destinations keep their queues, and edited ones inherit them. */
  #replaceChannels(destinations: readonly DeclaredDestination[]): void {
    const before = this.#channels;
    const moves = matchDestinations(
      before.map(({ destination }) => destination),
      destinations,
    );
    this.#channels = destinations.map((destination, to) => {
      const channel = before[moves.indexOf(to)];
      if (channel === undefined || !isSameDestination(channel.destination, destination))
        return this.#openChannel(destination);
      channel.adopt(destination);
      return channel;
    });
    const closed = before.filter((channel) => !this.#channels.includes(channel));
    for (const channel of closed) runDetached(channel.close());
    if (closed.length === 0 && moves.every((to, from) => to === from)) return;
    // Deliveries to a removed destination get an index that no destination has.
    const movedTo = (from: number): number => moves[from] ?? destinations.length + from;
    this.#messages = this.#messages.map((message) => ({
      ...message,
      deliveries: message.deliveries.map((delivery) => ({ ...delivery, to: movedTo(delivery.to) })),
    }));
    const isUnqueued = ({ to }: AlertDelivery): boolean =>
      !before.some((each) => each === this.#channels[to]);
    for (const message of this.#messages.toReversed())
      this.#send({ ...message, deliveries: message.deliveries.filter(isUnqueued) });
    this.#save();
  }

  async close(): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer);
    this.#endSteps();
    await Promise.all(this.#channels.map((channel) => channel.close()));
    this.#save();
    await this.#file.settled();
  }

  get firing(): AlertView[] {
    return this.#notifier.firing.map(({ alert }) => alert).concat(this.#overload ?? []);
  }

  get #sender(): Sender {
    const { names, connection, pageUrl } = this.#deps;
    return { ensemble: names[0], title: connection(), pageUrl: pageUrl() };
  }

  #openChannel(destination: DeclaredDestination): AlertChannel {
    const channel = new AlertChannel(destination);
    channel.onDropped = (subjects) => this.#sumUp(subjects, this.#channels.indexOf(channel));
    return channel;
  }

  #announce(changes: readonly AlertChange[]): void {
    for (const { alert, isRepeat } of changes) {
      if (isRepeat) this.#notify(alert);
      else this.#raise(alert);
    }
    const cleared = this.#notifier.firing.flatMap(({ clearedMs }) => clearedMs ?? []).join();
    if (changes.length > 0 || cleared !== this.#cleared) this.#save();
    this.#cleared = cleared;
  }

  #sumUp(subjects: readonly string[], to: number): void {
    const [value, sinceMs] = [subjects.length, this.#deps.wallMs()];
    const newUnits = { count: value, names: subjects.slice(0, UNITS_NAMED_MAX) };
    const facts = { level: 'now', value, newUnits, text: localize((t) => t.dropped(value)) } as const;
    this.#raise({ rule: 'messages-dropped', about: null, ...facts, sinceMs, endedMs: null }, [to]);
  }

  /** Reports the start or the end of an alert to the listeners and the destinations. */
  #raise(alert: AlertView, destinations?: number[]): void {
    this.#unheard?.push(alert);
    for (const listener of this.#listeners) listener(alert);
    this.#notify(alert, destinations);
  }

  #notify(alert: AlertView, destinations = [...this.#channels.keys()]): void {
    const message: AlertMessage = {
      id: (this.#messages[0]?.id ?? 0) + 1,
      atMs: this.#deps.wallMs(),
      alert,
      deliveries: destinations.map((to) => ({ to, state: 'waiting', reason: null })),
    };
    this.#messages = [message, ...this.#messages].slice(0, RETAINED_MESSAGES_MAX);
    this.#send(message);
  }

  /** Sends a message to each destination whose delivery is still pending. */
  #send({ id, alert, deliveries }: AlertMessage): void {
    for (const { to, state } of deliveries) {
      const channel = this.#channels[to];
      if (state !== 'waiting') continue;
      if (channel === undefined)
        this.#note(id, { to, state: 'failed', reason: { code: 'destinationRemoved' } });
      else
        channel.post(
          () => this.#messageFor(channel, alert),
          (result) => this.#note(id, { to: this.#channels.indexOf(channel), ...result }),
          `${alert.rule} ${alert.about ?? ''}`.trim(),
        );
    }
  }

  /** Takes the evidence and the fix from the present finding, so that a late message has no outdated advice. */
  #messageFor({ destination }: AlertChannel, alert: AlertView): unknown {
    const findings = this.#notifier.findingsOf(alert);
    return messageFor(destination, alert, this.#sender, this.#deps.wallMs(), findings);
  }

  #note(id: number, delivery: AlertDelivery): void {
    this.#messages = this.#messages.map((message) =>
      message.id === id
        ? {
            ...message,
            deliveries: message.deliveries.map((each) => (each.to === delivery.to ? delivery : each)),
          }
        : message,
    );
    this.#save();
  }

  #renew(): void {
    const firing = this.firing;
    if (firing.length === 0) return;
    for (const channel of this.#channels)
      if (channel.destination.kind === 'alertmanager')
        void channel.try(firing.flatMap((alert) => this.#messageFor(channel, alert)));
  }

  #save(): void {
    void this.#file.save({
      firing: this.#notifier.firing,
      ...(this.#overload && { overload: this.#overload }),
      messages: [...this.#messages],
      znodes: [...this.#deps.znodeCounts.hourly],
    });
  }
}
