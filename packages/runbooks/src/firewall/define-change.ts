import type { RunCheck, RunSubject } from '@steward/contracts'
import { isSwitchOn, optionsOf, parseScope, type FirewallConfig } from '@steward/verdicts/firewall'
import type * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, warn, type Permission, type Runbook } from '../define-runbook.ts'
import { text } from '../form/fields.ts'
import type { PveReader } from '../pve-reader.ts'
import { say, type RunMessageKey } from '../say.ts'
import { findFirewallTarget, readFirewallConfig, type FirewallTarget } from '../shared/firewall/read-config.ts'
import { readScopes, type ClusterFirewall } from '../shared/firewall/read-model.ts'
import { describeScope, sayWith } from '../shared/firewall/wording.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { writesBetween } from './difference.ts'
import { readAllScopes } from './reference-checks.ts'
import { checkWrites, writeSteps } from './steps.ts'
import { supportsTrial, switchChecks } from './switch-checks.ts'
import { trialRollback, trialSteps, type TrialNodes } from './trial.ts'
import type { FirewallWrite } from './writes.ts'

const scopes = {
  node: ['`node/NAME`', 'node/[A-Za-z0-9][A-Za-z0-9-]{0,62}'],
  guest: ['`guest/VMID`', String.raw`guest/\d{3,9}`],
  group: ['`group/NAME` for a security group', 'group/[a-z][a-z0-9_-]{1,17}'],
} as const

/** The firewall to change: that of the datacenter, or of one of these levels. */
export const scopeField = (...levels: (keyof typeof scopes)[]) =>
  text({
    label: 'firewall.scope',
    pattern: new RegExp(`^(${['datacenter', ...levels.map((level) => scopes[level][1])].join('|')})$`),
    rule: say('firewall.scope-rule'),
    given: true,
  })
    .default('datacenter')
    .describe(`Which firewall: ${['`datacenter`', ...levels.map((level) => scopes[level][0])].join(', ')}.`)

/** Without `config`, the checks say why the change is impossible. */
export type Proposal = { config?: FirewallConfig; checks?: RunCheck[] }

type Definition<Input> = {
  id: string
  input: z.ZodType<Input>
  form?: { title: RunMessageKey }
  /** May use `scope`, and the input's `name`. */
  title: RunMessageKey | ((input: Input) => RunMessageKey)
  change(
    input: Input,
    config: FirewallConfig,
    context: { model: ClusterFirewall; pve: PveReader },
  ): Proposal | Promise<Proposal>
}

type Readings = {
  target: FirewallTarget | null
  checks: Pick<RunCheck, 'id' | 'level' | 'says'>[]
  writes: FirewallWrite[]
  trial: TrialNodes | null
}
type Scoped = { scope: string; name?: string }

/** Two changes that are safe by themselves can cut access together. */
const firewallLock = { kind: 'cluster', id: 'firewall' } as const

function firewallSubject(scope: string): RunSubject {
  const { level, id } = parseScope(scope)
  return level === 'node' || level === 'guest' ? { kind: level, id } : firewallLock
}

function permissionFor({ scope }: Scoped): Permission[] {
  const { level, id } = parseScope(scope)
  return [
    level === 'guest'
      ? { path: `/vms/${id}`, privilege: 'VM.Config.Network' }
      : { path: level === 'node' ? `/nodes/${id}` : '/', privilege: 'Sys.Modify' },
  ]
}

const maxWrites = 300

async function readChange<Input extends Scoped>(
  definition: Definition<Input>,
  input: Input,
  pve: PveReader,
): Promise<Readings> {
  const hosts = await pve.firewall.hosts()
  const target = findFirewallTarget(input.scope, hosts)
  const refused = (...checks: RunCheck[]): Readings => ({ target, checks, writes: [], trial: null })
  if (!target) return refused(block('scope', sayWith('firewall.no-scope', { scope: describeScope(input.scope) })))
  const { scope } = target
  const before = await readFirewallConfig(pve, target)
  const model = await readScopes(pve, { ...hosts, configs: { [scope]: before } }, [scope])
  if (Number(optionsOf(model.configs['datacenter'] ?? null).enable) > 1)
    return refused(block('trial', say('firewall.in-trial')))
  const { config: after, checks = [] } = await definition.change(input, before, { model, pve })
  if (!after || checks.some(({ level }) => level === 'block')) return refused(...checks)
  const writes = writesBetween(before, after, isSwitchOn(scope, after))
  if (writes.length === 0) return refused(block('same', say('firewall.same')))
  if (writes.length > maxWrites) return refused(block('size', say('firewall.too-many', { max: maxWrites })))
  await pve.firewall.track(scope)
  const enablesAll = scope === 'datacenter' && !isSwitchOn(scope, before) && isSwitchOn(scope, after)
  const whole = enablesAll ? await readAllScopes(pve, model) : model
  const safety = await checkWrites(pve, whole, scope, writes)
  const isCut = (id: string) => safety.some((check) => check.id === id && check.level === 'block')
  const online = hosts.nodes.flatMap(({ name, isOnline }) => (isOnline ? name : []))
  return {
    target,
    writes,
    checks: listChecks(
      checks,
      safety,
      enablesAll &&
        (isCut('firewall-steward') || isCut('firewall-browser')) &&
        warn('access', say('firewall.access-hint')),
      switchChecks(whole, scope, after),
      quorateCheck({ quorate: await pve.cluster.quorate() }),
    ),
    trial: enablesAll && supportsTrial(whole) ? { online, connectable: await pve.firewall.connectableNodes() } : null,
  }
}

/** Builds a runbook from the configuration that it wants. Calls, lockout checks, trial and undo follow from that. */
export const defineFirewallChange = <Input extends Scoped>(definition: Definition<Input>): Runbook =>
  defineRunbook<Input, Readings>({
    ...definition,
    changes: ['firewall-rule', 'firewall-alias', 'firewall-ipset', 'firewall-group'],
    subject: ({ scope }) => firewallSubject(scope),
    locks: () => [firewallLock],
    read: (input, pve) => readChange(definition, input, pve),
    title: (input, { target }) =>
      sayWith(typeof definition.title === 'string' ? definition.title : definition.title(input), {
        scope: describeScope(input.scope, target?.name),
        name: input.name ?? '',
      }),
    checks: (_, { checks }) => checks,
    steps(_, { target, writes, trial }) {
      if (!target) return []
      // Enabling is always the last write.
      return trial ? [...writeSteps(target, writes.slice(0, -1)), ...trialSteps(trial)] : writeSteps(target, writes)
    },
    automaticRollback: (_, { trial, writes }) => (trial && writes.length > 1 ? trialRollback : null),
    impact: (_, { writes }) => (writes.some(({ to }) => to === null) ? { ...noImpact, data: 'settings' } : noImpact),
    permissions: [{ privilege: 'Sys.Modify', or: 'VM.Config.Network' }, permissionFor],
  })
