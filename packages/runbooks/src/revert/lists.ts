import { revertibleKeys, type StoredSettings } from '@steward/pve-format'
import { fleecingPermissions } from '../backup-job/job.ts'
import type { Permission } from '../define-runbook.ts'

/** One of PVE's lists of settings for the whole cluster. */
export type SettingsList = {
  entry: '/storage/{storage}' | '/cluster/ha/resources/{sid}' | '/cluster/backup/{id}'
  /** The settings that may be reverted. */
  keys: ReadonlySet<string>
  /** PVE's values for settings that are not set. */
  defaults: StoredSettings
  /** How an object is added again; without it, objects are neither added nor removed. */
  add?: { path: '/cluster/ha/resources' | '/cluster/backup'; idKey: string }
  needs(settings: readonly StoredSettings[]): Permission[]
}

export const settingsLists = {
  storage: {
    entry: '/storage/{storage}',
    keys: revertibleKeys.storage,
    defaults: { disable: '0', shared: '0' },
    needs: () => [{ path: '/storage', privilege: 'Datastore.Allocate' }],
  },
  ha: {
    entry: '/cluster/ha/resources/{sid}',
    keys: revertibleKeys.ha,
    defaults: { state: 'started', failback: '1', max_relocate: '1', max_restart: '1' },
    add: { path: '/cluster/ha/resources', idKey: 'sid' },
    needs: () => [{ path: '/', privilege: 'Sys.Console' }],
  },
  job: {
    entry: '/cluster/backup/{id}',
    keys: revertibleKeys.job,
    defaults: { enabled: '1', all: '0', mode: 'snapshot' },
    add: { path: '/cluster/backup', idKey: 'id' },
    // A job deletes old backups on its storage (pve-manager: PVE/API2/Backup.pm).
    needs: (settings) => [
      { path: '/', privilege: 'Sys.Modify' },
      ...[...new Set(settings.map((setting) => setting['storage'] ?? 'local'))].map((storage) => ({
        path: `/storage/${storage}`,
        privilege: 'Datastore.Allocate',
      })),
      // An unchanged option is not sent.
      ...(settings[0]?.['fleecing'] === settings[1]?.['fleecing']
        ? []
        : fleecingPermissions(settings.at(-1)?.['fleecing'])),
    ],
  },
} as const satisfies Record<string, SettingsList>
