import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { apiQuery } from '../../api/index.ts'
import { PveQueryBoundary, useClusterId, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { DataTable, SelectField, UntrustedText } from '../../ui/index.ts'
import { parseLogLine, type LogRow } from './log-line.ts'
import { permissionToRead } from './scope.ts'

const cellOf = (key: keyof LogRow) => (row: LogRow) => (
  <>
    {key === 'to' && row.to && <span className="sm:hidden">→ </span>}
    <UntrustedText text={row[key]} max={200} />
  </>
)

/** The datacenter has no log of its own, so it offers those of its nodes. */
export function FirewallLog({ scope: own }: { scope: string }) {
  const t = useT()
  const nodes = useNodes().rows.filter(({ state }) => state !== 'offline')
  const [node, setNode] = useState(nodes[0]?.name ?? '')
  const scope = own === 'datacenter' ? `node/${node}` : own
  const query = useQuery({
    ...apiQuery('readFirewallLog', { params: { cluster: useClusterId() }, query: { scope } }),
    refetchInterval: 10_000,
    select: ({ lines }) => ({ data: lines.map(parseLogLine).toReversed() }),
  })
  const columns = (['time', 'result', 'from', 'to', 'what'] as const).map((key) => ({
    id: key,
    head: t(`firewall:${key}`),
    ...(key !== 'time' && { onPhone: 'below' as const }),
    cell: cellOf(key),
  }))
  return (
    <div className="grid grid-cols-1 gap-3">
      <p className="text-ink-2">{t('firewall:logHelp')}</p>
      {own === 'datacenter' && (
        <div className="max-w-60">
          <SelectField label={t('firewall:node')} value={node} onChange={({ target }) => setNode(target.value)}>
            {nodes.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </SelectField>
        </div>
      )}
      <PveQueryBoundary query={query} right={permissionToRead(scope, 'log')}>
        {(rows) =>
          rows.length === 0 ? (
            <p>{t('firewall:logEmpty')}</p>
          ) : (
            <DataTable label={t('firewall:log')} columns={columns} rows={rows} keyOf={({ id }) => id} />
          )
        }
      </PveQueryBoundary>
    </div>
  )
}
