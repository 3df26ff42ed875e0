import type { AlertView } from '@vivarium/contract';

/** Earlier label sets with `spread` that an alert keeps. Each is resent every minute. */
const SPREADS_MAX = 100;

/** The labels of an alert in Alertmanager that can change while it fires. */
export type LabelSet = NonNullable<AlertView['earlier']>[number];

/**
 * Returns the present label sets of an alert, followed by its earlier ones. Alertmanager notifies only about new
 * labels, so further units are a second alert beside the first. An alert that has only aged keeps its level.
 */
export function labelSetsOf({ level: present, agedFrom, spreads, earlier = [] }: AlertView): LabelSet[] {
  const level = agedFrom ?? present;
  return [{ level }, ...(spreads === undefined ? [] : [{ level, spreads }]), ...earlier];
}

/** Gives an alert the label sets that it had `before` and has no longer, so that they do not resolve before it does. */
export function withEarlierLabels(alert: AlertView, before: AlertView | undefined): AlertView {
  const present = labelSetsOf(alert);
  const left = (before === undefined ? [] : labelSetsOf(before)).filter(
    (old) => !present.some(({ level, spreads }) => level === old.level && spreads === old.spreads),
  );
  const earlier = [
    ...left.filter(({ spreads }) => spreads === undefined),
    ...left.filter(({ spreads }) => spreads !== undefined).slice(0, SPREADS_MAX),
  ];
  return earlier.length === 0 ? alert : { ...alert, earlier };
}
