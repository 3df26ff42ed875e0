import type { DeclaredAlerts } from '@vivarium/config';
import type { AlertView } from '@vivarium/contract';
import type { CloseStack } from '@vivarium/platform';
import type { MaskRules } from '../auth/access/rules.ts';
import type { EnsembleStorage } from '../storage/state/ensemble-state.ts';
import type { StreamHub } from '../stream/hub.ts';
import { AlertService, type Alerts } from './alerts/alert-service.ts';
import { AlertsFile } from './alerts/stored-alerts.ts';
import type { RuleSetting } from './engine/checks.ts';
import type { CollectorDeps } from './engine/collector.ts';
import { HealthEngine } from './engine/engine.ts';
import { FindingsFile } from './engine/findings-file.ts';
import { isSameData } from './engine/is-same-data.ts';
import { MuteStore } from './engine/mutes.ts';
import { type MaintenanceState, NO_MAINTENANCE } from './facts/maintenance.ts';
import { status } from './facts/status.ts';
import { MaintenanceStore } from './maintenance/maintenance-store.ts';
import { ensembleNames, settingsFor } from './rule-settings.ts';

export interface HealthOptions {
  /** The name by which alert rules and links refer to the ensemble. Default: that of its state. */
  readonly name?: string;
  /** Alert settings from a configuration file. If missing, the default limits apply and no notifications are sent. */
  readonly alerts?: DeclaredAlerts | undefined;
  /** Where `vivarium up` reads this ensemble's alerts from. */
  readonly alertsFile?: string | undefined;
  /** Label such as PROD or STAGING, from the ensemble's configuration file. */
  readonly tag?: string | undefined;
  /** Set by `vivarium doctor`: how long it watches, ms. */
  readonly checkUpMs?: number | undefined;
}

export interface HealthDeps extends Omit<CollectorDeps, 'znodeCounts'> {
  readonly stack: CloseStack;
  readonly hub: StreamHub;
  readonly state: EnsembleStorage;
  readonly rules: () => MaskRules;
  readonly connection: () => string;
  readonly wallMs: () => number;
  /** Returns the dashboard's base URL, for links in notifications. */
  readonly pageUrl: () => string;
}

interface HealthServices {
  readonly health: HealthEngine;
  readonly alerts: Alerts;
  readonly maintenance: MaintenanceStore;
  /** Replaces the alert rules and destinations. Findings and firing alerts keep their state. */
  readonly applyAlertSettings: (declared: DeclaredAlerts | null) => void;
}

/** Starts the engine of one ensemble, and the alerts that its findings feed. */
export async function openHealth(
  deps: HealthDeps,
  { name, alerts: declared, alertsFile, tag, checkUpMs }: HealthOptions,
): Promise<HealthServices> {
  const { stack, hub, state, audit, connection, wallMs, pageUrl } = deps;
  const file = new AlertsFile(state.dir);
  const stored = await file.read();
  const znodeCounts = { hourly: stored.znodes };
  const names = ensembleNames(name ?? state.name, tag ?? null);
  const settingsOf = (alerts: DeclaredAlerts | null): RuleSetting[] =>
    settingsFor(alerts, names).filter(
      ({ rule }) => checkUpMs === undefined || rule.isAboutDashboard !== true,
    );
  const settings = settingsOf(declared ?? null);
  const mutes = stack.use(await MuteStore.open({ dir: state.dir, audit, connection, wallMs }));
  const members = () => deps.source.status.viewModel.view().members;
  const maintenance = stack.use(
    await MaintenanceStore.open({ dir: state.dir, name: names[0], members, audit, connection, wallMs }),
  );
  // The engine takes its first step before the alerts exist.
  let firing = (): AlertView[] => stored.firing.map(({ alert }) => alert);
  const maintenanceState = maintenanceStateReader(maintenance, () => firing());
  const findings =
    checkUpMs === undefined ? stack.use(await FindingsFile.open(state.dir, wallMs)) : undefined;
  const health = stack.use(
    new HealthEngine({
      settings,
      deps: { ...deps, znodeCounts, maintenanceState },
      hub,
      mutes,
      file: findings,
      wallMs,
      checkUpMs,
    }),
  );
  const alerts = stack.use(
    new AlertService(
      {
        health,
        settings,
        declared: declared ?? null,
        alertsFile,
        failovers: () => health.latest(status).value?.failovers ?? [],
        windows: () => maintenance.windows,
        suppressionSources: () => ({
          windows: maintenance.active,
          mutes: mutes.active,
          forgotten: deps.applications.forgotten,
          readsInBackground: deps.index.readsInBackground,
          hasMasks: deps.rules().masksNamesBelow('/'),
        }),
        names,
        znodeCounts,
        connection,
        wallMs,
        pageUrl,
      },
      file,
      stored,
    ),
  );
  firing = () => alerts.firing;
  const applyAlertSettings = (next: DeclaredAlerts | null): void => {
    const nextSettings = settingsOf(next);
    // Alerts that the new settings turn off must end before a new destination hears of them.
    health.reconfigure(nextSettings);
    alerts.reconfigure(next, nextSettings);
  };
  return { health, alerts, maintenance, applyAlertSettings };
}

function maintenanceStateReader(store: MaintenanceStore, firing: () => AlertView[]): () => MaintenanceState {
  let last = NO_MAINTENANCE;
  return () => {
    const { windows, active } = store;
    if (windows.length === 0) return last;
    const alerting = firing().map(({ rule, about, level, sinceMs }) => ({
      id: about === null ? rule : `${rule} ${about}`,
      level,
      sinceMs,
    }));
    const next = { windows, active, alerting };
    if (!isSameData(next, last)) last = next;
    return last;
  };
}
