import type { Catalogue } from '../i18n/message.ts';
import { formatInteger, plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  mute: 'Mute…',
  'mute.title': 'Mute this finding',
  'mute.effect':
    'A muted finding does not affect the verdict or send alerts. Muting applies to all users, is recorded in the audit log, and ends early if the level increases.',
  'mute.reason': 'Reason',
  'mute.period': 'Duration',
  'mute.units': 'Applies to',
  'mute.allUnits': 'All currently affected',
  'mute.hours': ({ n }) => plural(n, 'hour', 'hours'),
  'mute.days': ({ n }) => plural(n, 'day', 'days'),
  'mute.submit': 'Mute',
  'mute.done': 'Finding muted',
  'mute.unitDone': ({ unit }) => `Muted for ${unit}`,
  'mute.by': ({ who, time, reason }) => `Muted by ${who} until ${time}: ${reason}`,
  'mute.some': ({ names, by }) => `Also affected: ${names}. ${by}`,
  'mute.many': ({ names, n, by }) => `Also affected: ${names} and ${formatInteger(n)} more. ${by}`,
  unmute: 'Unmute',
  'unmute.done': 'Finding unmuted',
  maintenance: 'Maintenance',
  'maintenance.open': 'Maintenance…',
  'maintenance.title': 'Start a maintenance window',
  'maintenance.effect':
    'Stopping or restarting a member in the window will not trigger an alert. Loss of quorum and other problems still will, and alerts that are already firing will continue.',
  'maintenance.ensemble': 'All members',
  'maintenance.replaces': ({ time }) => `This will replace the window that ends at ${time}.`,
  'maintenance.minutes': ({ n }) => plural(n, 'minute', 'minutes'),
  'maintenance.start': 'Start maintenance',
  'maintenance.started': 'Maintenance started',
  'maintenance.by': ({ who, time, reason }) => `In maintenance until ${time}, started by ${who}: ${reason}`,
  'maintenance.rules': 'Stops, restarts, lag and the resulting elections',
  'maintenance.end': 'End maintenance',
  'maintenance.ended': 'Maintenance ended',
} satisfies Catalogue;

export const useMuteTexts = createTexts(en, async () => (await import('./mute-zh.ts')).zh);
