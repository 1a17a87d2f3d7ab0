import type { TranslatableMessage } from '@steward/contracts'
import { addressesInHostsFile, findHostsFileError, normalizeAddress, normalizeHostsFile } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, inform, ok, warn } from '../define-runbook.ts'
import { node as nodeField, text } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { isNodeOnline, offlineNodeCheck } from './online-node.ts'
import { settingsStep } from './settings-step.ts'

/** pmxcfs exits unless the node's name has an address other than loopback, and then no guest starts. */
function whyRefused(node: string, data: string): TranslatableMessage | null {
  const error = findHostsFileError(data)
  if (error) return say('hosts.invalid', error)
  return addressesInHostsFile(normalizeHostsFile(data), node).length === 0 ? say('hosts.no-address', { node }) : null
}

const Input = z
  .object({
    node: nodeField({ given: true }),
    data: text({
      label: 'hosts.file',
      max: 30_000,
      lines: 10,
      code: true,
      current: ({ data }) => data ?? '',
    }).optional(),
    digest: text({ label: 'hosts.digest', max: 64, given: true }).optional(),
  })
  .superRefine(({ node, data }, context) => {
    const says = data !== undefined && whyRefused(node, data)
    if (says) context.addIssue({ code: 'custom', ...refinementError(says, 'data') })
  })
type Input = z.infer<typeof Input>
type Readings = {
  now: { data: string; digest: string | null } | null
  /** The node's addresses; empty if they are not known. */
  own: string[]
  /** The addresses and names in corosync.conf; null if it cannot be read. */
  links: string[] | null
}

async function readHosts(node: string, pve: PveReader): Promise<NonNullable<Readings['now']>> {
  const { data, digest = null } = await pve.get('/nodes/{node}/hosts', { node })
  return { data: normalizeHostsFile(data), digest }
}

const readLinks = async (pve: PveReader): Promise<string[]> =>
  (await pve.cluster.membership())?.members.flatMap(({ links }) => Object.values(links)) ?? []

const filesOf = ({ data }: Input, { now }: Readings) => ({
  from: now?.data ?? '',
  to: normalizeHostsFile(data ?? now?.data ?? ''),
})

function linesOnlyIn(file: string, other: string): string[] {
  const known = new Set(other.split('\n'))
  return file.split('\n').filter((line) => !known.has(line))
}

const sayLines = (lines: readonly string[]): TranslatableMessage[] =>
  [...new Set(lines)].map((line) => say('hosts.line', { words: line.replaceAll('\t', ' ') }))

export const nodeHosts = defineRunbook<Input, Readings>({
  id: 'node-hosts',
  input: Input,
  form: { title: 'hosts.form' },
  changes: ['system'],
  async read({ node }, pve) {
    if (!(await isNodeOnline(node, pve))) return { now: null, own: [], links: [] }
    const [now, addresses, links] = await Promise.all([
      readHosts(node, pve),
      pve.node.addresses(node).catch(nullIfUnreadable),
      readLinks(pve).catch(nullIfUnreadable),
    ])
    return { now, links, own: addresses?.flatMap(({ address }) => normalizeAddress(address) ?? []) ?? [] }
  },
  title: ({ node }) => say('hosts.title', { node }),
  checks(input, readings) {
    const { node, digest } = input
    const { now, own, links } = readings
    if (!now) return [offlineNodeCheck(node)]
    const { from, to } = filesOf(input, readings)
    if (from === to) return [inform('same', say('config.same'))]
    const [before, after] = [addressesInHostsFile(from, node), addressesInHostsFile(to, node)]
    const foreign = after.filter((address) => !own.includes(normalizeAddress(address) ?? ''))
    // An address that is already in use may be on an interface that PVE does not list.
    const isWrong = own.length > 0 && foreign.some((address) => !before.includes(address))
    const moved = (links ?? []).filter((name) => {
      const [address] = addressesInHostsFile(from, name)
      return address !== undefined && address !== addressesInHostsFile(to, name)[0]
    })
    const added = (links ?? []).filter(
      (name) => addressesInHostsFile(from, name).length === 0 && addressesInHostsFile(to, name).length > 0,
    )
    const params = { node, address: listNames(foreign.length > 0 ? foreign : after) }
    return listChecks(
      digest !== undefined && digest !== now.digest && block('changed', say('hosts.changed')),
      isWrong && block('address', say('hosts.foreign', params)),
      !isWrong && foreign.length > 0 && warn('address', say('hosts.unconfirmed', params)),
      foreign.length === 0 && ok('address', say('hosts.resolves', params)),
      before.length > 0 && !isWrong && before[0] !== after[0] && warn('restart', say('hosts.new-address', { node })),
      moved.length > 0 && block('corosync', say('hosts.corosync', { names: listNames(moved) })),
      added.length > 0 && warn('corosync-added', say('hosts.corosync-added', { names: listNames(added) })),
      !links && warn('corosync', say('hosts.corosync-unread')),
      /^[^\S\n]*[^\s#][^\n#]*#/m.test(input.data ?? '') && inform('comments', say('hosts.comments')),
    )
  },
  compare(input, readings) {
    const { from, to } = filesOf(input, readings)
    return [
      { label: say('hosts.lines'), before: sayLines(linesOnlyIn(from, to)), after: sayLines(linesOnlyIn(to, from)) },
    ]
  },
  steps(input, readings) {
    const { node } = input
    const { from, to } = filesOf(input, readings)
    const step = settingsStep({
      title: say('system.write', { file: '/etc/hosts' }),
      keys: ['data'],
      from: { data: from },
      to: { data: to },
      read: async (pve) => ({ data: (await readHosts(node, pve)).data }),
      digest: async (pve) => (await readHosts(node, pve)).digest,
      write: (parameters) => pveshAct('POST /nodes/{node}/hosts', { path: { node }, parameters }),
      noUndo: whyRefused(node, from) !== null && say('hosts.no-undo'),
    })
    const change = {
      what: '/etc/hosts',
      from: linesOnlyIn(from, to).join('\n') || null,
      to: linesOnlyIn(to, from).join('\n') || null,
    }
    return [{ ...step, change: [change] }]
  },
  impact: () => noImpact,
  permissions: [
    { privilege: 'Sys.Modify', on: nodeAclPath, beforeReading: true },
    { privilege: 'Sys.Audit', on: '/', beforeReading: true },
  ],
})
