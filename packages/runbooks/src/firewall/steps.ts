import type { RunCheck, TranslatableMessage } from '@steward/contracts'
import { formatAddress, formatRule, isRuleOn, withConfig, type FirewallEntry } from '@steward/verdicts/firewall'
import { withDigest } from '../acts.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { checkLockout } from '../shared/firewall/lockout.ts'
import { readFirewallConfig, readFirewallSection, type FirewallTarget } from '../shared/firewall/read-config.ts'
import type { ClusterFirewall } from '../shared/firewall/read-model.ts'
import type { Step } from '../step.ts'
import { referenceChecks } from './reference-checks.ts'
import { actOf, applyWrite, keyOf, reverseOf, stateBefore, stateIn, takesDigest, type FirewallWrite } from './writes.ts'

/** While addresses are only added to a set, or only removed, nothing is cut that gets through in the end. */
const isSameSeries = (a: FirewallWrite, b: FirewallWrite | undefined): boolean =>
  a.section.startsWith('ipset/') &&
  a.section === b?.section &&
  !a.to === !b.to &&
  (a.to ?? a.from)?.nomatch === (b.to ?? b.from)?.nomatch

const hasNoEffect = ({ rule, from, to }: FirewallWrite): boolean =>
  rule !== undefined && ![from, to].some((entry) => entry && isRuleOn(entry))

/** The checks of a series of writes, in every state that they pass. */
export async function checkWrites(
  pve: PveReader,
  known: ClusterFirewall,
  scope: string,
  writes: readonly FirewallWrite[],
): Promise<RunCheck[]> {
  let config = known.configs[scope] ?? {}
  const configs = writes.flatMap((write, at) => {
    config = applyWrite(config, write)
    return at < writes.length - 1 && (hasNoEffect(write) || isSameSeries(write, writes[at + 1])) ? [] : [config]
  })
  return [
    ...(await referenceChecks(pve, known, scope, config)),
    ...(await checkLockout(pve, known, scope, (before) => configs.map((state) => withConfig(before, scope, state)))),
  ]
}

/** Repeats the checks for the writes that are left, because other scopes may have changed since the plan. */
export async function findObstacle(
  pve: PveReader,
  target: FirewallTarget,
  writes: readonly FirewallWrite[],
): Promise<TranslatableMessage | null> {
  const known = { ...(await pve.firewall.hosts()), configs: { [target.scope]: await readFirewallConfig(pve, target) } }
  return (await checkWrites(pve, known, target.scope, writes)).find(({ level }) => level === 'block')?.says ?? null
}

function titleOf({ section, from, to, rule }: FirewallWrite): TranslatableMessage {
  const verb = from && to ? 'edit' : to ? 'add' : 'remove'
  if (section === 'options') return say('firewall.step-options')
  if (!rule) return say(`firewall.step-${verb}`, { name: keyOf(from ?? to) })
  const { position, newPosition } = rule
  if (position !== newPosition) return say('firewall.step-move', { position, newPosition })
  if (from && to && isRuleOn(from) !== isRuleOn(to))
    return say(`firewall.step-${isRuleOn(to) ? 'enable' : 'disable'}`, { position })
  return say(`firewall.step-${verb}-rule`, { position })
}

function changeOf({ section, from, to, rule }: FirewallWrite): NonNullable<Step['change']> {
  if (section === 'options')
    return Object.keys({ ...from, ...to }).map((what) => ({ what, from: from?.[what] ?? null, to: to?.[what] ?? null }))
  const format = (entry: FirewallEntry | null) => (entry && (rule ? formatRule(entry) : formatAddress(entry))) || null
  const what = `${section}/${rule ? rule.position : keyOf(from ?? to)}`
  return format(from) === format(to) ? [] : [{ what, from: format(from), to: format(to) }]
}

async function readSection(
  pve: PveReader,
  target: FirewallTarget,
  section: string,
): ReturnType<typeof readFirewallSection> {
  const [container = '', name] = section.split('/')
  // PVE answers with an error for a set or group that does not exist.
  const exists =
    name === undefined ||
    (await readFirewallSection(pve, target, container)).entries.some((entry) => entry.name === name)
  return exists ? readFirewallSection(pve, target, section) : { entries: [], digest: null }
}

function whyNoUndo({ scope }: FirewallTarget, { section, from, to, rule }: FirewallWrite): TranslatableMessage | null {
  if (from?.error !== undefined && rule?.position === rule?.newPosition) return say('firewall.undo-invalid')
  const disablesAll = scope === 'datacenter' && section === 'options' && from?.enable === '1' && to?.enable !== '1'
  return disablesAll ? say('firewall.undo-by-switch') : null
}

export function writeSteps(target: FirewallTarget, writes: readonly FirewallWrite[]): Step[] {
  const undos = writes.map(reverseOf).toReversed()
  return writes.map((write, at): Step => {
    const reverse = reverseOf(write)
    const [before, after] = [stateBefore(write), stateBefore(reverse)]
    const stateNow = async (pve: PveReader) => stateIn((await readSection(pve, target, write.section)).entries, write)
    const digest = async (pve: PveReader) => (await readSection(pve, target, write.section)).digest
    const verify = (expected: string | null) => async (pve: PveReader) =>
      (await stateNow(pve)) === expected ? null : say('firewall.not-saved')
    const guard = (all: readonly FirewallWrite[], index: number, expected: string | null) => async (pve: PveReader) => {
      if ((await stateNow(pve)) !== expected) return say('firewall.changed')
      const isCovered = index > 0 && (hasNoEffect(write) || isSameSeries(all[index] ?? write, all[index - 1]))
      return isCovered ? null : findObstacle(pve, target, all.slice(index))
    }
    const notPossible = whyNoUndo(target, write)
    return {
      id: `write-${at + 1}`,
      title: titleOf(write),
      act: actOf(target, write),
      change: changeOf(write),
      assumes: { before },
      isAlreadyDone: async (pve) => (await stateNow(pve)) === after,
      ...(takesDigest(write) && { digest }),
      guard: guard(writes, at, before),
      verify: verify(after),
      atomic: true,
      undo: notPossible
        ? { notPossible }
        : {
            says: titleOf(reverse),
            act: (_, current) => withDigest(actOf(target, reverse), current),
            verify: verify(before),
            guard: guard(undos, writes.length - 1 - at, after),
            // The guard refuses any later edit, so the user is not asked whether to overwrite it.
            overwrites: { now: async () => ({}), wrote: {}, back: () => ({}), ...(takesDigest(reverse) && { digest }) },
          },
    }
  })
}
