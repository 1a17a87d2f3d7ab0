import {
  entriesOf,
  faultOf,
  isSwitchOn,
  optionsOf,
  referencesIn,
  resolveReference,
  toVersionSettings,
  type FirewallConfig,
  type FirewallEntry,
} from '@steward/verdicts/firewall'
import { listChecks, warn } from '../../define-runbook.ts'
import { writesBetween } from '../../firewall/difference.ts'
import { unwritableOptions } from '../../firewall/revert.ts'
import { checkWrites } from '../../firewall/steps.ts'
import { supportsTrial } from '../../firewall/switch-checks.ts'
import { applyWrite, keyOf, withoutKeys, type FirewallWrite } from '../../firewall/writes.ts'
import { say } from '../../say.ts'
import {
  datacenterTarget,
  findFirewallTarget,
  readFirewallConfig,
  type FirewallTarget,
} from '../../shared/firewall/read-config.ts'
import { listNames } from '../../shared/list-names.ts'
import { nullIfRefused, type Context, type Part } from '../context.ts'
import { returns, type GuestPlan } from '../guests/read.ts'
import { renamed, type CardNames } from '../network/cards.ts'

/** `done`: how many of the configuration's writes PVE already has; null if it has other settings, which then stay. */
export type ScopePlan = { target: FirewallTarget; config: FirewallConfig; done: number | null; lacksNames?: boolean }
export type FirewallPlan = {
  scopes: ScopePlan[]
  enables: 'trial' | 'at-once' | null
  /** Steward cannot test its access through an address that it knows under no node's name. */
  canTestAccess: boolean
  isEnabled: boolean
  /** Guests that had a firewall, and would run without it. */
  unprotected: number[]
}

export const enabling: FirewallWrite = { section: 'options', from: {}, to: { enable: '1' } }
const isRuleList = (section: string): boolean => section === 'rules' || section.startsWith('groups/')

/** PVE adds each rule at the top, so the last one is sent first. */
export function writesFromEmpty(config: FirewallConfig): FirewallWrite[] {
  const lists = Object.keys(config).filter(isRuleList).toSorted()
  const others = writesBetween({}, withoutKeys(config, lists), true)
  const rules = lists.flatMap((section) =>
    entriesOf(config, section)
      .map((to, index, all) => ({
        section,
        from: null,
        to,
        rule: { list: all.slice(index + 1), position: 0, newPosition: 0 },
      }))
      .toReversed(),
  )
  return [
    ...others.filter(({ section }) => section !== 'options'),
    ...rules,
    ...others.filter(({ section }) => section === 'options'),
  ]
}

const textOf = (config: FirewallConfig): string =>
  JSON.stringify(Object.entries(toVersionSettings(config)).toSorted(([a], [b]) => a.localeCompare(b)))

/** PVE lists the addresses of a set in another order than they were added in. */
const inFixedOrder = (section: string, entries: readonly FirewallEntry[]): readonly FirewallEntry[] =>
  isRuleList(section) ? entries : entries.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b)))

/** Without invalid entries, which PVE skips and refuses, and without the datacenter's switch, which is set last. */
export function writablePart({ scope }: FirewallTarget, config: FirewallConfig): FirewallConfig {
  const unwritable =
    scope === 'datacenter' ? /^enable$/ : unwritableOptions[scope.startsWith('node/') ? 'node' : 'guest']
  const valid = Object.entries(config).map(([section, entries]) => [
    section,
    inFixedOrder(
      section,
      entries.filter(({ error }) => !error),
    ),
  ])
  const options = Object.entries(optionsOf(config)).filter(([key]) => !unwritable.test(key))
  return { ...Object.fromEntries(valid), options: [Object.fromEntries(options)] }
}

export function countDone(target: FirewallTarget, wanted: FirewallConfig, present: FirewallConfig): number | null {
  const states: FirewallConfig[] = [{}]
  for (const write of writesFromEmpty(wanted)) states.push(applyWrite(states.at(-1) ?? {}, write))
  const index = states.map(textOf).lastIndexOf(textOf(writablePart(target, present)))
  return index < 0 ? null : index
}

const withCards = (config: FirewallConfig, cards: CardNames): FirewallConfig => ({
  ...config,
  rules: entriesOf(config, 'rules').map((rule) =>
    rule['iface'] ? { ...rule, iface: renamed(rule['iface'], cards) ?? rule['iface'] } : rule,
  ),
})

/** PVE skips a rule whose security group was removed. */
const withoutRemovedGroups = (config: FirewallConfig, datacenter: FirewallConfig): FirewallConfig => ({
  ...config,
  rules: entriesOf(config, 'rules').filter(({ type, action }) => type !== 'group' || `groups/${action}` in datacenter),
})

/** PVE refuses an entry that names what it does not have, such as an IP set that SDN has generated. */
function requireNames({ isMember, report }: Context, scope: ScopePlan, datacenter: FirewallConfig): ScopePlan {
  const { target, config, done } = scope
  const names = { datacenter, guest: target.scope.startsWith('guest/') ? config : null }
  const hasSdn = isMember || Boolean(report.files['/etc/pve/sdn/vnets.cfg'])
  const lacksName = (entry: FirewallEntry) =>
    faultOf(entry, names) !== null ||
    (!hasSdn && referencesIn(entry).some((name) => resolveReference(name, names) === 'unknown'))
  const lacksNames =
    done !== null &&
    writesFromEmpty(config)
      .slice(done)
      .some(({ to }) => to && lacksName(to))
  return lacksNames ? { ...scope, done: null, lacksNames } : scope
}

/** The scopes of the datacenter and the node, which a cluster keeps for its member. `datacenter` is as the run leaves it. */
async function readOwnScopes(context: Context, cards: CardNames) {
  const { node, former, pve, isMember } = context
  const nodeTarget = findFirewallTarget(`node/${node}`, { nodes: [{ name: node }], guests: [] })
  const saved = (await readFirewallConfig(former, datacenterTarget).catch(nullIfRefused)) ?? {}
  let datacenter = await readFirewallConfig(pve, datacenterTarget)
  const own: ScopePlan[] = []
  for (const target of isMember || !nodeTarget ? [] : [datacenterTarget, nodeTarget]) {
    const isDatacenter = target === datacenterTarget
    const found = await readFirewallConfig(former, target).catch(nullIfRefused)
    const config = withCards(withoutRemovedGroups(writablePart(target, found ?? {}), saved), cards)
    const done = found && countDone(target, config, isDatacenter ? datacenter : await readFirewallConfig(pve, target))
    const scope = requireNames(context, { target, config, done }, isDatacenter ? config : datacenter)
    if (isDatacenter && scope.done !== null) datacenter = config
    own.push(scope)
  }
  return { own, datacenter }
}

async function readGuestScopes(context: Context, guests: readonly GuestPlan[], datacenter: FirewallConfig) {
  const { node, former, pve, isMember, saved } = context
  const [scopes, unread]: [ScopePlan[], number[]] = [[], []]
  for (const guest of guests.filter(returns)) {
    const targetAt = (vmid: number) =>
      findFirewallTarget(`guest/${vmid}`, { nodes: [], guests: [{ ...guest, vmid, node }] })
    const [source, target] = [targetAt(guest.formerVmid), targetAt(guest.vmid)]
    const hadFile = saved.withoutReport !== undefined || `/etc/pve/firewall/${guest.formerVmid}.fw` in saved.files
    if (!source || !target || !hadFile || (isMember && guest.isListed && !guest.restore)) continue
    const found = await readFirewallConfig(former, source).catch(nullIfRefused)
    const config = writablePart(target, found ?? {})
    const present = guest.isListed && !guest.restore ? await readFirewallConfig(pve, target) : {}
    const scope = { target, config, done: countDone(target, config, present) }
    // A restore brings the rules along, whatever they name.
    if (found) scopes.push(guest.restore ? scope : requireNames(context, scope, datacenter))
    else unread.push(guest.vmid)
  }
  return { scopes, unread }
}

export async function readFirewallPlan(
  context: Context,
  guests: readonly GuestPlan[],
  cards: CardNames,
): Promise<Part<FirewallPlan>> {
  const { node, former, pve, input, isMember } = context
  const isOn = isSwitchOn('datacenter', await readFirewallConfig(pve, datacenterTarget, ['options']))
  const options = await readFirewallConfig(former, datacenterTarget, ['options']).catch(nullIfRefused)
  const wasOn = isMember ? isOn : options === null || isSwitchOn('datacenter', options)
  const { own, datacenter } = await readOwnScopes(context, cards)
  const isWhole = own.every(({ done }) => done !== null)
  const enables = wasOn && !isOn && input.firewall && isWhole
  const model = {
    ...(await pve.firewall.hosts()),
    configs: Object.fromEntries(own.map(({ target, config }) => [target.scope, config])),
  }
  const safety = enables ? await checkWrites(pve, model, 'datacenter', [enabling]) : []
  const { scopes, unread } = await readGuestScopes(context, guests, datacenter)
  const isEnabled = isOn || enables
  const lacking = scopes.filter(
    ({ target, config, done }) => isSwitchOn(target.scope, config) && (!isEnabled || done === null),
  )
  const renamedCards = Object.entries(cards).flatMap(([from, to]) => (from === to ? [] : from))
  const files = ['/etc/pve/firewall/cluster.fw', '/etc/pve/local/host.fw']
    .map((path) => context.saved.files[path])
    .join('\n')
  const stale = isMember ? renamedCards.filter((name) => files.includes(` -i ${name}`)) : []
  return {
    plan: {
      scopes: [...own, ...scopes],
      enables: enables ? (supportsTrial(model) ? 'trial' : 'at-once') : null,
      canTestAccess: enables && (await pve.firewall.connectableNodes()).includes(node),
      isEnabled,
      unprotected: wasOn ? [...unread, ...lacking.map(({ target }) => Number(target.values['vmid']))] : [],
    },
    checks: listChecks(
      safety.filter(({ level }) => level !== 'ok'),
      safety.some(({ level }) => level === 'block') && warn('firewall-hint', say('rebuild.firewall-hint')),
      stale.length > 0 && warn('firewall-cards', say('rebuild.firewall-cards', { names: listNames(stale) })),
    ),
    todo: [
      own.some(({ done, lacksNames }) => done === null && !lacksNames) && say('rebuild.todo-firewall-rules'),
      [...own, ...scopes].some(({ lacksNames }) => lacksNames) && say('rebuild.todo-firewall-names'),
      wasOn && !isEnabled && say('rebuild.todo-firewall'),
    ],
  }
}
