import type { Context } from '../context.ts'
import { page, plan, valueOf, when, type RepairBuilder } from './builders.ts'

const openLabel = 'open-firewall'

export const openFirewall: RepairBuilder = (context) => {
  const [level, id] = (valueOf(context, 'scope') ?? '').split('/')
  return page(openLabel, id === undefined ? 'cluster/firewall' : `${level}s/${id}/firewall`)(context)
}

const enableLabel = 'enable-firewall'

export const enableFirewall: RepairBuilder = (context) => {
  const nic = valueOf(context, 'nic')
  return nic === undefined
    ? plan(enableLabel, 'firewall-switch', () => ({ scope: valueOf(context, 'scope'), enable: true }))(context)
    : plan(enableLabel, 'firewall-card', ({ vmid }) => ({ vmid, nic, enable: true }))(context)
}

export const isBlockedByFirewall = (context: Context): boolean => valueOf(context, 'port') !== undefined

/** Allowing only Steward would end the problem and leave the service closed, so the page that asks about any sender comes first. */
export const showBlockingRule = when(
  isBlockedByFirewall,
  page(openLabel, 'guests/{{vmid}}/firewall?from=steward&port={{port}}'),
)
