import { storableSettingsOf } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { pveQuery } from '../../api/index.ts'
import { NodeQueryBoundary, useClusterId } from '../../cluster/index.ts'
import { SettingRows, useAfterChanges } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { Loading, sanitizeInlineName, Section, UntrustedText } from '../../ui/index.ts'
import { nodeAuditPermission } from './use-node-queries.ts'

const maxHostsLines = 12

/** A node's DNS, time zone and hosts file. `children` wait for them, so that they are not pushed down. */
export function SystemSettings({ node, children }: { node: string; children: ReactNode }) {
  const t = useT()
  const cluster = useClusterId()
  const dns = useQuery({ ...pveQuery(cluster, 'nodeDns', { node }), refetchOnMount: 'always' })
  const time = useQuery({ ...pveQuery(cluster, 'nodeTime', { node }), refetchOnMount: 'always' })
  const hosts = useQuery({ ...pveQuery(cluster, 'nodeHosts', { node }), refetchOnMount: 'always' })
  const queries = [dns, time, hosts]
  const refetch = () => void Promise.all(queries.map((query) => query.refetch()))
  useAfterChanges(['system'], refetch)
  if (!queries.every(({ isFetched }) => isFetched)) return <Loading rows={4} />
  const boundary = { right: nodeAuditPermission(node), node: sanitizeInlineName(node) }
  const row = (key: 'servers' | 'search' | 'timezone', text = '', fields: string[] = [key]) => ({
    key,
    fields,
    label: t(`system:${key}`),
    value: <UntrustedText text={text || t('system:notSet')} max={260} />,
  })
  return (
    <>
      <Section label={t('system:namesAndTime')}>
        <div className="divide-y divide-line">
          <NodeQueryBoundary query={dns} {...boundary}>
            {(data) => (
              <SettingRows
                runbook="node-dns"
                config={storableSettingsOf(data, /^digest$/)}
                given={{ node }}
                rows={[
                  row('servers', [data.dns1, data.dns2, data.dns3].filter(Boolean).join(', '), ['servers', 'search']),
                  row('search', data.search),
                ]}
              />
            )}
          </NodeQueryBoundary>
          {dns.data && (
            <>
              <NodeQueryBoundary query={time} {...boundary}>
                {({ timezone }) => (
                  <SettingRows
                    runbook="node-time-zone"
                    config={{ timezone }}
                    given={{ node }}
                    rows={[row('timezone', timezone)]}
                  />
                )}
              </NodeQueryBoundary>
              <NodeQueryBoundary query={hosts} {...boundary} right={{ ...boundary.right, path: '/' }}>
                {({ data, digest = '' }) => (
                  <SettingRows
                    runbook="node-hosts"
                    config={{ data }}
                    given={{ node, digest }}
                    onClose={() => void hosts.refetch()}
                    rows={[
                      { key: 'hosts', label: t('system:hosts'), fields: ['data'], value: <HostsEntries text={data} /> },
                    ]}
                  />
                )}
              </NodeQueryBoundary>
            </>
          )}
        </div>
      </Section>
      {children}
    </>
  )
}

/** Without comments, and without the IPv6 names that every Debian has. */
function HostsEntries({ text }: { text: string }) {
  const lines = [...new Set(text.split('\n').filter((line) => !/^\s*(#|$|\S+(\s+ip6-\w+)+\s*$)/.test(line)))]
  return [...lines.slice(0, maxHostsLines), ...(lines.length > maxHostsLines ? ['…'] : [])].map((line) => (
    <span key={line} className="block">
      <UntrustedText text={line.replaceAll(/\s+/g, ' ')} max={200} mono />
    </span>
  ))
}
