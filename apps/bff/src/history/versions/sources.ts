import { isResourceKind, type VersionKind, type VersionSettings } from '@steward/contracts'
import type { GuestConfig } from '@steward/diagnostics'
import { aclByPath, settingsById, storableSettingsOf } from '@steward/pve-format'
import type { ClusterPoller } from '../../pve/readers/cluster-poller.ts'
import { entriesIn, unpolledResources } from '../../pve/readers/rounds/version-rounds.ts'
import { firewallVersionOf } from './firewall.ts'
import { guestSettings } from './settings.ts'

export type SettingsReading<Value = unknown> = { value: Value; readAt: number }
/** `version` counts the readings. */
type VersionedReadings<Value> = { version: number; read: ReadonlyMap<string, SettingsReading<Value>> }
export type SettingsById = ReadonlyMap<string, VersionSettings>

export type SettingsSource<Value = unknown> = {
  kind: VersionKind
  /** The id of the round that reads this source. */
  round: string
  /** One reading has all objects of its kind, so that it also shows which were added and removed. */
  isList: boolean
  readings(poller: ClusterPoller): VersionedReadings<Value>
  /** True for a reading that will never be a version, and so must not fill the round. */
  skips?(value: Value): boolean
  /** True while PVE hides entries from Steward's token, which would later look as if they were added. */
  isPartial?(poller: ClusterPoller): boolean
  /** The settings in a reading, by their objects. `target`: the guest or node that was read. null: not valid yet. */
  settings(value: Value, target: string): SettingsById | null
}

/** Lets each source keep the type of its readings, while all are in one list. */
const source = <Value>(given: SettingsSource<Value>): SettingsSource => given
const subjectVersion = (subject: string, settings: VersionSettings): SettingsById => new Map([[subject, settings]])
const readingsOf = (poller: ClusterPoller) => poller.gathered().inputs
/** root@pam cannot be removed. */
const hidesUsers = (poller: ClusterPoller): boolean =>
  [...readingsOf(poller).users.read.values()].some(({ value }) => !value.some(({ userid }) => userid === 'root@pam'))

/** The settings whose versions are kept. Guests come last: thousands of them take several rounds at first. */
export const settingsSources: readonly SettingsSource[] = [
  source({
    kind: 'network',
    round: 'nodeNetwork',
    isList: false,
    readings: (poller) => readingsOf(poller).nodeNetwork,
    // While changes are pending, PVE lists the settings that they would lead to.
    settings: ({ interfaces, changes }, node) =>
      changes === null
        ? subjectVersion(
            node,
            Object.assign({}, ...interfaces.map((row) => named(row.iface, storableSettingsOf(row, ofState)))),
          )
        : null,
  }),
  source({
    kind: 'packages',
    round: 'nodePackages',
    isList: false,
    readings: (poller) => readingsOf(poller).nodePackages,
    settings: (rows, node) =>
      subjectVersion(
        node,
        Object.fromEntries(
          rows.flatMap(({ Package, OldVersion, Version, CurrentState }) => {
            const installed = OldVersion ?? Version
            return installed === undefined || isRemoved.test(CurrentState ?? '') ? [] : [[Package, installed]]
          }),
        ),
      ),
  }),
  source({
    kind: 'storage',
    round: 'storageConfig',
    isList: true,
    readings: (poller) => readingsOf(poller).storageConfig,
    settings: (rows) => settingsById(rows, 'storage'),
  }),
  source({
    kind: 'ha',
    round: 'haResources',
    isList: true,
    readings: (poller) => readingsOf(poller).haResources,
    settings: (rows) => settingsById(rows, 'sid'),
  }),
  source({
    kind: 'ha-rule',
    round: 'haRules',
    isList: true,
    readings: (poller) => poller.gathered().versioned.haRules,
    settings: (rows) => new Map(rows.map((row) => [row.rule, storableSettingsOf(row, /^(rule|digest|order|errors)$/)])),
  }),
  source({
    kind: 'job',
    round: 'backupJobs',
    isList: true,
    readings: (poller) => readingsOf(poller).backupJobs,
    settings: (rows) => settingsById(rows, 'id'),
  }),
  ...unpolledResources.flatMap(({ kind, idKey }) =>
    isResourceKind(kind)
      ? source({
          kind,
          round: `${kind}Entries`,
          isList: true,
          readings: (poller) => entriesIn(poller.gathered(), kind),
          // An entry may have no settings, so its ID shows when it was added or removed.
          settings: (entries) => new Map(entries.map(({ id, settings }) => [id, { [idKey]: id, ...settings }])),
        })
      : [],
  ),
  source({
    kind: 'user',
    round: 'users',
    isPartial: hidesUsers,
    isList: true,
    readings: (poller) => readingsOf(poller).users,
    settings: (rows) =>
      settingsById(
        rows.map(({ userid, enable = 1, expire }) => ({ userid, enable, expire })),
        'userid',
      ),
  }),
  source({
    kind: 'group',
    round: 'groups',
    isPartial: hidesUsers,
    isList: true,
    readings: (poller) => poller.gathered().versioned.groups,
    settings: (rows) =>
      settingsById(
        rows.map(({ groupid, users }) => ({ groupid, users })),
        'groupid',
      ),
  }),
  source({
    kind: 'role',
    round: 'roles',
    isList: true,
    readings: (poller) => poller.gathered().versioned.roles,
    // PVE's own roles only change with its packages.
    settings: (rows) =>
      settingsById(
        rows.flatMap(({ roleid, privs, special }) => (special ? [] : [{ roleid, privs }])),
        'roleid',
      ),
  }),
  source({
    kind: 'acl',
    round: 'acl',
    isPartial: hidesUsers,
    isList: true,
    readings: (poller) => poller.gathered().versioned.acl,
    settings: aclByPath,
  }),
  source({
    kind: 'options',
    round: 'clusterOptions',
    isList: false,
    readings: (poller) => readingsOf(poller).clusterOptions,
    // PVE adds the tags that the asking account may use.
    settings: (options) => subjectVersion('datacenter.cfg', storableSettingsOf(options, /^(digest|allowed-tags)$/)),
  }),
  source({
    kind: 'corosync',
    round: 'clusterConfigNodes',
    isList: false,
    readings: (poller) => poller.gathered().versioned.clusterConfigNodes,
    settings: (rows) =>
      rows.length === 0
        ? null
        : subjectVersion(
            'corosync.conf',
            Object.assign({}, ...rows.map((row) => named(row.node, storableSettingsOf(row, /^(node|name)$/)))),
          ),
  }),
  ...(
    [
      ['firewall', 'firewall'],
      ['node-firewall', 'nodeFirewalls'],
      ['guest-firewall', 'guestFirewalls'],
    ] as const
  ).map(([kind, round]) =>
    source({
      kind,
      round,
      isList: false,
      readings: (poller) => readingsOf(poller)[round],
      skips: ({ isPartial }) => isPartial === true,
      settings: (reading, target) => firewallVersionOf(reading, kind === 'firewall' ? 'cluster.fw' : target),
    }),
  ),
  source({
    kind: 'guest',
    round: 'guestConfigs',
    isList: false,
    readings: (poller) => readingsOf(poller).guestConfigs,
    settings: (config, vmid) =>
      isUnfinished.test(config.values['lock'] ?? '') ? null : subjectVersion(vmid, guestSettings(atNextStart(config))),
  }),
]

/**
 * Matches the states of removed packages, which PVE also lists, with the version that could be installed (pve-manager:
 * PVE/API2/APT.pm, versions).
 */
const isRemoved = /^(NotInstalled|ConfigFiles)$/

/** The locks of a guest that is being created or removed, while its configuration is incomplete. */
const isUnfinished = /^(create|clone|destroyed)$/

/** A guest's settings including pending changes, which count as made even though they wait for the next start. */
function atNextStart({ values, pending }: GuestConfig): Record<string, string> {
  const next = new Map(Object.entries(values))
  for (const row of pending)
    if (row.pending !== undefined) next.set(row.key, row.pending)
    else next.delete(row.key)
  return Object.fromEntries(next)
}

/** The state of an interface, which a node reports beside its settings. */
const ofState = /^(iface|active|exists|priority|families|altnames)$/

const named = (name: string, settings: VersionSettings): VersionSettings =>
  Object.fromEntries(Object.entries(settings).map(([key, value]) => [`${name}.${key}`, value]))
