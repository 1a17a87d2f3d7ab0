import type { RunCheck } from '@steward/contracts'
import {
  evaluateConnection,
  findGuest,
  findNode,
  isSwitchOn,
  optionsOf,
  parseScope,
  withConfig,
  type FirewallModel,
  type Verdict,
} from '@steward/verdicts/firewall'
import { block, listChecks, ok, warn } from '../../define-runbook.ts'
import { firewallPhrase as phrase } from '../../messages/firewall-phrases.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { listNames } from '../list-names.ts'
import { offerRule } from './offer-rule.ts'
import { readNftablesVersions, readScopes, type ClusterFirewall } from './read-model.ts'
import { readRequiredConnections, type Purpose, type RequiredConnection } from './required-connections.ts'
import { describeScopeIn, describeVerdict, sayWith } from './wording.ts'

/** Without one of these, the change could not be undone from here. */
const essential: ReadonlySet<Purpose> = new Set(['corosync', 'steward', 'browser', 'console', 'nodes'])

type Outcome = {
  connection: RequiredConnection
  verdict: Verdict
  result: 'cut' | 'doubtful' | 'unchecked' | 'fine' | 'closed'
}

function outcomeOf(given: RequiredConnection, before: FirewallModel, states: readonly FirewallModel[]): Outcome {
  const former = evaluateConnection(before, given)
  // These two work right now. If the rules say otherwise, the address is translated on the way.
  if (
    former.answer === 'no' &&
    !given.isAssumed &&
    given.from.address !== null &&
    (given.purpose === 'steward' || given.purpose === 'console')
  )
    return outcomeOf({ ...given, from: { ...given.from, address: null } }, before, states)
  const verdicts = states.map((state) => evaluateConnection(state, given))
  const verdict =
    verdicts.find(({ answer }) => answer === 'no') ??
    verdicts.find(({ answer }) => answer === 'unknown') ??
    verdicts[0] ??
    former
  const isNewDoubt = former.answer === 'yes' && given.from.address !== null
  const results = { no: 'cut', yes: 'fine', unknown: isNewDoubt ? 'doubtful' : 'unchecked' } as const
  return { connection: given, verdict, result: former.answer === 'no' ? 'closed' : results[verdict.answer] }
}

function worstOf(connections: readonly RequiredConnection[], before: FirewallModel, states: readonly FirewallModel[]) {
  const byResult = Map.groupBy(
    connections.map((connection) => outcomeOf(connection, before, states)),
    ({ result }) => result,
  )
  const worst =
    byResult.get('cut') ?? byResult.get('doubtful') ?? byResult.get('unchecked') ?? byResult.get('fine') ?? []
  if (!worst[0]) return null
  const {
    connection: { purpose, from, to, port, protocol },
    verdict,
    result,
  } = worst[0]
  // "Still gets through" would be false for a sender that is already blocked.
  if (result === 'fine' && byResult.has('closed')) return null
  // Without a destination, only a cut is certain.
  if (purpose === 'outbound' && result !== 'cut') return null
  const what = phrase(`purpose-${purpose}`, {
    names: listNames([...new Set(worst.map(({ connection }) => connection.name))].toSorted()),
  })
  const sender = from.address ?? (from.scope === null ? phrase('unknown-address') : describeScopeIn(before, from.scope))
  return {
    result,
    to,
    outcomes: worst,
    values: { what, sender, port: `${protocol.toUpperCase()} ${port}`, why: describeVerdict(before, verdict) },
  }
}

/** The model with the switches of the datacenter and of one scope turned on. */
const turnedOn = (model: FirewallModel, scope: string): FirewallModel =>
  ['datacenter', scope].reduce((next, name) => {
    const config = next.configs[name]
    return config ? withConfig(next, name, { ...config, options: [{ ...optionsOf(config), enable: '1' }] }) : next
  }, model)

function lockoutChecks(
  scope: string,
  connections: readonly RequiredConnection[],
  before: FirewallModel,
  states: readonly FirewallModel[],
): RunCheck[] {
  const isOff = ['datacenter', scope].some(
    (name) => before.configs[name] && !isSwitchOn(name, states.at(-1)?.configs[name] ?? null),
  )
  // Until the firewall is on, the kernel tracks no connection, and so takes a later reply for a new one.
  const isTracking = isSwitchOn('datacenter', before.configs['datacenter'] ?? null)
  return [...Map.groupBy(connections, ({ purpose }) => purpose)].flatMap(([purpose, all]) => {
    const own = all.filter(({ isAssumed, isReply }) => !isAssumed && !isReply)
    const id = `firewall-${purpose}`
    const isEssential = essential.has(purpose)
    const disks = worstOf(
      own.filter(({ carriesDisks }) => carriesDisks),
      before,
      states.slice(-1),
    )
    if (disks?.result === 'cut')
      return { ...block(id, sayWith('firewall.cuts-disks', disks.values)), ...offerRule(before, disks.outcomes) }
    const replies = isTracking
      ? null
      : worstOf(
          all.filter(({ isReply }) => isReply),
          before,
          states.slice(-1),
        )
    if (replies?.result === 'cut')
      return { ...block(id, say('firewall.cuts-open')), ...offerRule(before, replies.outcomes) }
    // Between two steps, only what would keep the next one from being sent matters.
    const worst = worstOf(own, before, isEssential ? states : states.slice(-1))
    if (worst?.result === 'cut')
      return isEssential
        ? block(id, sayWith('firewall.cuts', worst.values))
        : warn(id, sayWith('firewall.cuts', worst.values))
    if (worst?.result === 'doubtful' && isEssential) return block(id, sayWith('firewall.may-cut', worst.values))
    if (worst && worst.result !== 'fine') return warn(id, sayWith('firewall.unchecked', worst.values))
    const assumed = worstOf(
      all.filter(({ isAssumed }) => isAssumed),
      before,
      states.slice(-1),
    )
    if (assumed?.result === 'cut') {
      const [guest, address] = [describeScopeIn(before, assumed.to.scope ?? scope), assumed.to.address ?? '']
      return warn(id, sayWith('firewall.cuts-if', { what: assumed.values.what, guest, address }))
    }
    if (!isOff) return worst ? ok(id, sayWith('firewall.passes', { what: worst.values.what })) : []
    const later = worstOf(
      own,
      turnedOn(before, scope),
      states.slice(-1).map((state) => turnedOn(state, scope)),
    )
    return later?.result === 'cut' ? warn(id, sayWith('firewall.cuts-later', later.values)) : []
  })
}

/** Explains a lockout that a current proxmox-firewall would not cause. */
function oldNftablesCheck(
  connections: readonly RequiredConnection[],
  before: FirewallModel,
  states: readonly FirewallModel[],
): RunCheck | null {
  const updated = states.map((state) => ({
    ...state,
    nodes: state.nodes.map((node) => ({ ...node, hasOldNftables: false })),
  }))
  const cuts = connections
    .filter(({ purpose, to }) => essential.has(purpose) && findNode(before, to.scope)?.hasOldNftables !== undefined)
    .map((connection) => outcomeOf(connection, before, states))
    .filter(
      ({ result, connection }) =>
        (result === 'cut' || result === 'doubtful') && outcomeOf(connection, before, updated).result === 'fine',
    )
  if (cuts.length === 0) return null
  const names = listNames([...new Set(cuts.map(({ connection }) => connection.name))].toSorted())
  return { ...warn('old-nftables', say('firewall.old-nftables', { names })), ...offerRule(before, cuts) }
}

/** Checks that corosync, Steward, the user, SSH and storages get through in each state that a change passes. */
export async function checkLockout(
  pve: PveReader,
  known: ClusterFirewall,
  scope: string,
  statesOf: (before: FirewallModel) => FirewallModel[],
): Promise<RunCheck[]> {
  const paths = ['/', ...known.nodes.map(({ name }) => `/nodes/${name}`)]
  if (parseScope(scope).level !== 'guest' && !paths.every((path) => pve.may(path, 'Sys.Audit')))
    return [block('firewall-audit', say('firewall.needs-audit'))]
  const connections = await readRequiredConnections(pve, known, scope)
  const ends = [...new Set(connections.flatMap(({ from, to }) => [from.scope ?? scope, to.scope ?? scope]))]
  const read = await readScopes(pve, known, [scope, ...ends])
  let before: FirewallModel = read
  // A node that is offline must be able to return, so the datacenter's rules are still checked for it.
  const unread = ends.filter((end) => !before.configs[end])
  for (const end of unread) before = withConfig(before, end, (await pve.firewall.polled(end)) ?? {})
  before = { ...before, nodes: await readNftablesVersions(pve, read.nodes, [before, ...statesOf(before)]) }
  const names = unread.map((end) => findGuest(before, end)?.name ?? parseScope(end).id)
  const isStewardUnknown =
    pve.self.node === null && (await pve.firewall.access()).routes.every(({ source }) => source === null)
  return listChecks(
    lockoutChecks(scope, connections, before, statesOf(before)),
    oldNftablesCheck(connections, before, statesOf(before)),
    // Its own guest may then be unknown too, and have no connections to check.
    isStewardUnknown && warn('source-address', say('firewall.source-unknown')),
    names.length > 0 && warn('firewall-unread', say('firewall.unread', { names: listNames(names) })),
  )
}
