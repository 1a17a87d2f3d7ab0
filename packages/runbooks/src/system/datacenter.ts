import {
  datacenterLinesOf,
  datacenterSettingsOf,
  isOnLink,
  maskedValue,
  withDatacenterSettings,
  type StoredSettings,
} from '@steward/pve-format'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { toEdits } from '../resource/operations.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { DatacenterInput } from './datacenter-input.ts'
import { settingsStep } from './settings-step.ts'

/** `outside`: the nodes that are not known to have exactly one address in the migration network. */
type Readings = { lines: StoredSettings; quorate: boolean | null; outside: string[]; lacksScheduler: boolean }

const readLines = async (pve: PveReader): Promise<StoredSettings> =>
  datacenterLinesOf(await pve.get('/cluster/options'))

function wantedOf(input: DatacenterInput, lines: StoredSettings): StoredSettings {
  const edits = {
    ...input,
    ...(input.console === 'default' && { console: null }),
    // PVE reports its own prefix where none is set.
    ...(input.macPrefix !== undefined && { macPrefix: input.macPrefix?.toUpperCase() ?? 'BC:24:11' }),
    // PVE refuses a network without a type.
    ...(input.migrationNetwork && {
      migrationType: input.migrationType ?? datacenterSettingsOf(lines)['migrationType'] ?? 'secure',
    }),
  }
  return withDatacenterSettings(lines, toEdits(edits))
}

async function readNodesOutside(network: string, pve: PveReader): Promise<string[]> {
  const found = (await pve.cluster.nodes()).map(async ({ name, isMember }) => {
    const addresses = isMember ? await pve.node.addresses(name).catch(nullIfUnreadable) : null
    return addresses?.filter(({ address }) => isOnLink(address, network)).length === 1 ? [] : [name]
  })
  return (await Promise.all(found)).flat().toSorted()
}

export const datacenterOptions = defineRunbook<DatacenterInput, Readings>({
  id: 'datacenter-options',
  input: DatacenterInput,
  form: { title: 'datacenter.title' },
  subject: () => ({ kind: 'cluster', id: 'options datacenter.cfg' }),
  changes: ['system'],
  read: async ({ migrationNetwork, scheduler }, pve) => ({
    lines: await readLines(pve),
    lacksScheduler: scheduler === 'dynamic' && /^(8\.|9\.[01]$)/.test((await pve.get('/version')).release),
    quorate: await pve.cluster.quorate(),
    outside: migrationNetwork ? await readNodesOutside(migrationNetwork, pve) : [],
  }),
  title: () => say('datacenter.title'),
  checks(input, readings) {
    const { lowerVmid: lower = '100', upperVmid: upper = '1000000' } = datacenterSettingsOf(
      wantedOf(input, readings.lines),
    )
    const limits = [input.defaultLimit, input.migrationLimit, input.restoreLimit, input.cloneLimit, input.moveLimit]
    return listChecks(
      quorateCheck(readings),
      readings.lacksScheduler && block('scheduler', say('datacenter.no-dynamic')),
      Number(lower) >= Number(upper) && block('range', say('datacenter.empty-range', { lower, upper })),
      readings.outside.length > 0 && warn('network', say('datacenter.outside', { nodes: listNames(readings.outside) })),
      input.migrationType === 'insecure' && warn('insecure', say('datacenter.insecure')),
      input.shutdownPolicy === 'migrate' && warn('shutdown', say('datacenter.shutdown-waits')),
      limits.some((limit) => limit && limit < 1024) && warn('limit', say('datacenter.slow')),
    )
  },
  steps(input, { lines: from }) {
    const to = wantedOf(input, from)
    const keys = Object.keys({ ...from, ...to })
      .filter((key) => from[key] !== to[key])
      .toSorted()
    function write(lines: StoredSettings) {
      const deleted = keys.filter((key) => !(key in lines)).join()
      const set = Object.fromEntries(keys.flatMap((key) => (lines[key] ? [[key, lines[key]]] : [])))
      return pveshAct('PUT /cluster/options', { parameters: { ...set, ...(deleted && { delete: deleted }) } })
    }
    const noUndo = keys.some((key) => from[key] === maskedValue) && say('datacenter.no-undo')
    return [
      settingsStep({
        title: say('system.write', { file: 'datacenter.cfg' }),
        keys,
        from,
        to,
        read: readLines,
        write,
        noUndo,
      }),
    ]
  },
  impact: () => noImpact,
  permissions: [{ privilege: 'Sys.Modify', on: '/' }, () => [{ path: '/', privilege: 'Sys.Audit' }]],
})
