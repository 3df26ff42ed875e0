import Type, { type Static } from 'typebox';
import { localText } from '../local-text.ts';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';
import { findingLevel, muteView } from './health.ts';
import { maintenanceWindow } from './maintenance.ts';

/** Name of a rule, as written in the configuration file. */
const alertRule = Type.String();

/** One alert, active or resolved. */
export const alertView = Type.Object(
  {
    rule: alertRule,
    /** Name of the member, client or znode that the alert is about; null for the whole ensemble. */
    about: orNull(Type.String()),
    /** The level of the finding. */
    level: findingLevel,
    /** The level that it had before it became advice only because of its age. */
    agedFrom: Type.Optional(findingLevel),
    /** Latest value that the rule compares with its threshold; null if the rule has none. */
    value: orNull(Type.Number()),
    /** The text of the finding. */
    text: localText,
    /** In a message: the units, such as shards, that broke since the last one, and the names of the first. */
    newUnits: Type.Optional(
      Type.Object({ count: Type.Integer(), names: Type.Array(Type.String()) }, noExtraKeys),
    ),
    /** How many messages have reported further units, or a new failure after `agedFrom`, since the alert fired. */
    spreads: Type.Optional(Type.Integer()),
    /** The levels and spreads that it had before. Alertmanager takes each for an alert of its own. */
    earlier: Type.Optional(
      Type.Array(Type.Object({ level: findingLevel, spreads: Type.Optional(Type.Integer()) }, noExtraKeys)),
    ),
    sinceMs: wallMs,
    /** When the alert was resolved; null while it is firing. */
    endedMs: orNull(wallMs),
    /** Set if it ended because its rule was switched off or could not be checked. The problem may persist. */
    isUnconfirmed: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type AlertView = Static<typeof alertView>;

/** Why an alert message did not arrive, as data that the page translates. */
const deliveryReason = Type.Union([
  Type.Object(
    {
      code: Type.Union([
        Type.Literal('stopped'),
        Type.Literal('noConnection'),
        Type.Literal('queueFull'),
        Type.Literal('destinationRemoved'),
        /** A chat's address answered with success, but without the code by which a bot confirms a message. */
        Type.Literal('strangeAnswer'),
      ]),
    },
    noExtraKeys,
  ),
  Type.Object(
    { code: Type.Union([Type.Literal('rejected'), Type.Literal('redirected')]), status: Type.Integer() },
    noExtraKeys,
  ),
  /** The body of the answer refused the message, for good or for now. `answer` is its code and text. */
  Type.Object(
    { code: Type.Union([Type.Literal('refused'), Type.Literal('busy')]), answer: Type.String() },
    noExtraKeys,
  ),
  Type.Object({ code: Type.Literal('timedOut'), seconds: Type.Number() }, noExtraKeys),
  /** Vivarium did not send, to stay within the rate limit of a chat. */
  Type.Object({ code: Type.Literal('throttled'), seconds: Type.Number() }, noExtraKeys),
  /** The destination's URL is unreadable or invalid. `place` is its location in the configuration file. */
  Type.Object({ code: Type.Literal('badAddress'), place: Type.String(), error: Type.String() }, noExtraKeys),
  /** An error of the operating system or of Node.js, such as ECONNREFUSED, or a chat's answer with an unknown code. */
  Type.Object({ code: Type.Literal('quoted'), text: Type.String() }, noExtraKeys),
]);
export type DeliveryReason = Static<typeof deliveryReason>;

/** Delivery status of one alert message at one destination, such as a webhook. */
export const alertDelivery = Type.Object(
  {
    /** Index of the destination in `alertsView.destinations`. */
    to: Type.Integer({ minimum: 0 }),
    state: Type.Union([Type.Literal('waiting'), Type.Literal('sent'), Type.Literal('failed')]),
    /** Reason why the last attempt failed; null if none did. */
    reason: orNull(deliveryReason),
  },
  noExtraKeys,
);
export type AlertDelivery = Static<typeof alertDelivery>;

export const alertMessage = Type.Object(
  {
    id: Type.Integer(),
    atMs: wallMs,
    alert: alertView,
    deliveries: Type.Array(alertDelivery),
  },
  noExtraKeys,
);
export type AlertMessage = Static<typeof alertMessage>;

export const alertDestinationKind = Type.Union([
  Type.Literal('webhook'),
  Type.Literal('slack'),
  Type.Literal('alertmanager'),
  Type.Literal('dingtalk'),
  Type.Literal('feishu'),
  Type.Literal('lark'),
  Type.Literal('wecom'),
]);
export type AlertDestinationKind = Static<typeof alertDestinationKind>;

const ofRule = {
  rule: alertRule,
  /** The name of its rule in Health. An alert about an event has none, and neither has a rule that was removed. */
  title: Type.Optional(localText),
};

/** A setting or a user's decision that can hold back an alert which the defaults would send. */
const alertSuppression = Type.Union([
  Type.Object(
    {
      kind: Type.Literal('mute'),
      ...ofRule,
      /** ID of the finding, which may have ended. */
      id: Type.String(),
      /** The subject of the finding; null for the whole ensemble. */
      about: orNull(Type.String()),
      mute: muteView,
      /** The number of muted units, such as shards, and the names of the first, unless a mask may hide them. */
      units: Type.Object({ count: Type.Integer(), names: Type.Array(Type.String()) }, noExtraKeys),
    },
    noExtraKeys,
  ),
  Type.Object({ kind: Type.Literal('maintenance'), window: maintenanceWindow }, noExtraKeys),
  /** An application that a user has declared retired. */
  Type.Object({ kind: Type.Literal('forgotten'), id: Type.String() }, noExtraKeys),
  Type.Object({ kind: Type.Literal('disabled'), ...ofRule }, noExtraKeys),
  Type.Object(
    { kind: Type.Literal('delay'), ...ofRule, forMs: Type.Number(), defaultMs: Type.Number() },
    noExtraKeys,
  ),
  Type.Object(
    { kind: Type.Literal('limit'), ...ofRule, limit: Type.Number(), defaultLimit: Type.Number() },
    noExtraKeys,
  ),
  Type.Object({ kind: Type.Literal('backgroundOff') }, noExtraKeys),
]);
export type AlertSuppression = Static<typeof alertSuppression>;

export const alertsView = Type.Object(
  {
    /** Rules that apply to this ensemble. */
    rules: Type.Array(
      Type.Object(
        {
          rule: alertRule,
          /** How long the problem must last before the alert fires. */
          forMs: Type.Number(),
          /** Threshold; null if the rule has none. */
          limit: orNull(Type.Number()),
          /** The id and the name of its rule in Health. An alert about an event has none. */
          check: Type.Optional(Type.String()),
          title: Type.Optional(localText),
          /** Set if it reports a problem of Vivarium itself, and not of the ensemble. */
          isAboutVivarium: Type.Optional(Type.Boolean()),
        },
        noExtraKeys,
      ),
    ),
    suppressions: Type.Array(alertSuppression),
    /** The file that `vivarium up` reads the destinations from when it starts. It may not exist. */
    file: Type.Optional(Type.String()),
    firing: Type.Array(alertView),
    /** Newest first. */
    messages: Type.Array(alertMessage),
    destinations: Type.Array(
      Type.Object(
        {
          kind: alertDestinationKind,
          /** Host and port of the destination's URL. The rest of the URL is omitted because it may contain a secret. */
          host: Type.String(),
          /** Why the destination cannot be reached; null if there is no problem. */
          reason: orNull(deliveryReason),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type AlertsView = Static<typeof alertsView>;

export const alertTestBody = Type.Object({ to: Type.Integer({ minimum: 0, maximum: 100 }) }, noExtraKeys);

/** Result of a test message; `reason` is null if it arrived. */
export const alertTestResult = Type.Object({ reason: orNull(deliveryReason) }, noExtraKeys);
