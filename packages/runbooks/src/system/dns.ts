import { normalizeAddress, storableSettingsOf, type StoredSettings, isVersionAtLeast } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, warn } from '../define-runbook.ts'
import { nameservers, node as nodeField, text } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { isNodeOnline, offlineNodeCheck } from './online-node.ts'
import { settingsStep } from './settings-step.ts'

const serverKeys = ['dns1', 'dns2', 'dns3']
const serversIn = (settings: StoredSettings): string[] => serverKeys.flatMap((key) => settings[key] ?? [])
/** PVE drops repeated servers and 0.0.0.0 (pve-common: src/PVE/INotify.pm, update_etc_resolv_conf). */
const parseServers = (typed: string): string[] =>
  [...new Set(typed.split(' '))].filter((server) => server !== '0.0.0.0')

const Input = z
  .object({
    node: nodeField({ given: true }),
    servers: nameservers({
      label: 'dns.servers',
      help: 'dns.servers-help',
      current: (now) => serversIn(now).join(' '),
    }).optional(),
    search: text({
      label: 'dns.search',
      max: 253,
      pattern: /^[\w-]+(\.[\w-]+)*\.?( [\w-]+(\.[\w-]+)*\.?)*$/,
      rule: say('dns.search-rule'),
      current: ({ search }) => search ?? '',
    }).optional(),
  })
  .refine(
    ({ servers }) => servers === undefined || /^[\da-f.:]+( [\da-f.:]+){0,2}$/i.test(parseServers(servers).join(' ')),
    refinementError(say('dns.servers-help'), 'servers'),
  )
type Input = z.infer<typeof Input>
/** `onlyGuests`: their names, if every server is a guest of this cluster. */
type Readings = { now: StoredSettings | null; onlyGuests: string[]; version?: string | null }

const readDns = async (node: string, pve: PveReader): Promise<StoredSettings> =>
  storableSettingsOf(await pve.get('/nodes/{node}/dns', { node }), /^digest$/)

/** PVE drops the servers that are not sent, so every call has all settings. */
function wantedOf(input: Input, now: StoredSettings): StoredSettings {
  const servers = parseServers(input.servers ?? serversIn(now).join(' ')).filter(Boolean)
  const search = input.search ?? now['search']
  return { ...(search && { search }), ...Object.fromEntries(servers.map((server, at) => [`dns${at + 1}`, server])) }
}

async function readOnlyGuests(servers: readonly string[], pve: PveReader): Promise<string[]> {
  const guests = (await pve.cluster.usedAddresses()).used.filter((used) => 'vmid' in used)
  const vmids = servers.flatMap(
    (server) => guests.find(({ address }) => address === normalizeAddress(server))?.vmid ?? [],
  )
  if (vmids.length < servers.length) return []
  return Promise.all([...new Set(vmids)].map(async (vmid) => (await pve.guest.ownerOf(vmid))?.name ?? String(vmid)))
}

export const nodeDns = defineRunbook<Input, Readings>({
  id: 'node-dns',
  input: Input,
  form: { title: 'dns.form' },
  changes: ['system'],
  async read(input, pve) {
    if (!(await isNodeOnline(input.node, pve))) return { now: null, onlyGuests: [] }
    const now = await readDns(input.node, pve)
    return {
      now,
      version: await pve.node.version(input.node),
      onlyGuests: await readOnlyGuests(serversIn(wantedOf(input, now)), pve),
    }
  },
  title: ({ node }) => say('dns.title', { node }),
  checks: (input, { now, onlyGuests, version }) =>
    listChecks(
      !now && offlineNodeCheck(input.node),
      now && !wantedOf(input, now)['search'] && block('search', say('dns.needs-search')),
      // An older PVE writes them all but returns only the first, so the change could not be verified.
      input.search?.includes(' ') &&
        version &&
        !isVersionAtLeast(version, '9.3') &&
        block('search', say('dns.one-search')),
      onlyGuests.length > 0 &&
        warn('guests', say('dns.only-guests', { node: input.node, names: listNames(onlyGuests) })),
    ),
  steps: (input, { now }) => [
    settingsStep({
      title: say('system.write', { file: '/etc/resolv.conf' }),
      keys: ['search', ...serverKeys],
      from: now ?? {},
      to: wantedOf(input, now ?? {}),
      read: (pve) => readDns(input.node, pve),
      write: (parameters) => pveshAct('PUT /nodes/{node}/dns', { path: { node: input.node }, parameters }),
      noUndo: !now?.['search'] && say('dns.no-undo'),
    }),
  ],
  impact: (_, { version }) => ({
    ...noImpact,
    says: say(version && isVersionAtLeast(version, '9.3') ? 'dns.impact' : 'dns.impact-one-search'),
  }),
  permissions: [{ privilege: 'Sys.Modify', on: nodeAclPath, beforeReading: true }],
})
