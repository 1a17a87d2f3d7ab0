import type { FirewallStatus } from '@steward/contracts'
import { parseAddressRange } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { apiQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useAfterChanges } from '../../inline-run/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { keptCurrent } from './use-firewall.ts'

export const protocols = ['tcp', 'udp', 'ping'] as const

/** The fields of "Can X reach port Y?", and the answer once they are complete. `from` is empty for a typed address. */
export function useQuestion(scope: string, { hosts }: FirewallStatus) {
  const { search } = useUrlSearch()
  const [fields, setFields] = useState({
    from: hosts.find(({ id }) => id === search.from)?.id ?? 'browser',
    address: '',
    to: scope === 'datacenter' ? (hosts.find(({ id }) => id.startsWith('node/'))?.id ?? '') : scope,
    port: search.port ?? (scope.startsWith('guest/') ? '22' : '8006'),
    protocol: 'tcp',
  })
  // Each question reads PVE, so it waits for a pause in typing.
  const [settled, setSettled] = useState(fields)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(fields), 300)
    return () => clearTimeout(timer)
  }, [fields])
  const protocol = protocols.find((name) => name === settled.protocol) ?? 'tcp'
  const [address, port] = [settled.address.trim(), Number(settled.port)]
  const isInvalid = {
    address: settled.from === '' && (/[/-]/.test(address) || !parseAddressRange(address)),
    port: protocol !== 'ping' && !(Number.isInteger(port) && port >= 1 && port <= 65_535),
  }
  const isComplete = !isInvalid.address && !isInvalid.port
  const query = useQuery({
    ...apiQuery('checkFirewall', {
      params: { cluster: useClusterId() },
      query: { from: settled.from || address, to: settled.to, protocol, ...(protocol !== 'ping' && { port }) },
    }),
    ...keptCurrent,
    // An answer from before a change must not come back with its question.
    gcTime: 0,
    enabled: isComplete,
  })
  useAfterChanges(['firewall-rule'], () => isComplete && void query.refetch())
  return {
    fields,
    isInvalid,
    isComplete,
    query,
    answer: isComplete && settled === fields && !query.error ? query.data : undefined,
    set: (change: Partial<typeof fields>) => setFields({ ...fields, ...change }),
  }
}
export type Question = ReturnType<typeof useQuestion>
