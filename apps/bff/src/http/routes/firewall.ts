import {
  checkFirewall,
  readFirewall,
  readFirewallLog,
  type FirewallLookupDeps,
} from '../../changes/lookups/firewall.ts'
import { actorOf } from './auth.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

export const firewallHandlers = (
  deps: FirewallLookupDeps & { requestAuth: RequestAuth },
): Pick<Handlers, 'readFirewall' | 'readFirewallLog' | 'checkFirewall'> => ({
  readFirewall: async ({ params, query }, { request }) =>
    readFirewall(await actorOf(deps.requestAuth, request, params.cluster), query.scope, deps),
  readFirewallLog: async ({ params, query }, { request }) =>
    readFirewallLog(await actorOf(deps.requestAuth, request, params.cluster), query.scope),
  checkFirewall: async ({ params, query }, { request }) =>
    checkFirewall(await actorOf(deps.requestAuth, request, params.cluster), query, deps),
})
