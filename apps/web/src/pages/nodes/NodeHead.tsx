import type { NodeRow } from '@steward/contracts'
import { reachOf } from '@steward/verdicts'
import { Link } from '@tanstack/react-router'
import { NodeActions } from '../../actions/index.ts'
import { useIsClusterAdmin, useNow } from '../../api/index.ts'
import { nodeStateDisplay, useClusterId, useGuests } from '../../cluster/index.ts'
import { formatDuration, formatDateTime, formatCount, formatSize } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../../runs/index.ts'
import {
  ButtonLink,
  CopyButton,
  Crumbs,
  Icon,
  sanitizeInlineName,
  ObjectHead,
  UntrustedText,
  StatusLabel,
} from '../../ui/index.ts'
import { toNodeLines } from './node-lines.ts'
import { UpdateCount } from './node-summaries.tsx'
import { SavedAt } from './SavedSettings.tsx'

export function NodeHead({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const isAdmin = useIsClusterAdmin(cluster)
  const { mark, tone, word } = nodeStateDisplay(node, t)
  const hardware = [
    node.cpuModel?.replaceAll(/\((R|TM)\)| CPU| @.*| \d+-Core Processor| with .*/g, ''),
    node.memoryMax && formatSize(node.memoryMax),
  ]
  const quoted = (text: string | null) => (text === null ? '?' : <UntrustedText text={text} max={60} />)
  return (
    <>
      <Crumbs label={t('node:title')}>
        <Link {...paths.nodes(cluster)}>{t('nodes:title')}</Link>
        <Icon name="right" size={12} />
        <UntrustedText text={node.name} max={63} />
      </Crumbs>
      <ObjectHead
        name={node.name}
        state={
          <StatusLabel mark={mark} tone={tone}>
            {word}{' '}
            {node.startedAt !== null && reachOf(node).isMember && node.unknown === null && (
              <Up since={node.startedAt} />
            )}
          </StatusLabel>
        }
        actions={<NodeActions node={node} />}
        values={[
          {
            label: t('node:address'),
            value: (
              <>
                {quoted(node.address)}
                {node.address !== null && <CopyButton text={node.address} short />}
              </>
            ),
            onPhone: true,
          },
          { label: t('node:hardware'), value: quoted(hardware.filter(Boolean).join(t('comma')) || null) },
          { label: t('node:guests'), value: <GuestCount node={node} />, onPhone: true },
          { label: 'PVE', value: quoted(node.version) },
          { label: t('updates:title'), value: <UpdateCount node={node} /> },
          ...(isAdmin
            ? [
                {
                  label: t('reinstalled:saved'),
                  value: (
                    <Link {...paths.node(cluster, node.name, 'system')} className="link-quiet tap">
                      <SavedAt node={node.name} />
                    </Link>
                  ),
                },
              ]
            : []),
        ]}
      />
      <Remarks node={node} />
    </>
  )
}

function GuestCount({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { rows, readAt } = useGuests()
  const [line] = toNodeLines([node], readAt === null || node.unknown === 'no-right' ? null : rows, [])
  const count = (value: number | null = null) => (value === null ? '?' : formatCount(value))
  return (
    <Link {...paths.guests(cluster)} search={{ node: node.name }} className="link-quiet tap">
      {line?.running === null
        ? count(line.all)
        : t('nodes:guestsOf', { running: count(line?.running), all: count(line?.all) })}
    </Link>
  )
}

function Remarks({ node }: { node: NodeRow }) {
  const { t, locale } = useLocale()
  const { reason } = nodeStateDisplay(node, t)
  return (
    <div className="grid gap-1 pb-3 text-sm empty:hidden">
      {reason !== null && <p className="text-ink-2">{node.state === 'offline' ? t('nodes:awayWhy') : reason}</p>}
      {node.ghost && <p>{t('node:ghostLead')}</p>}
      {!node.ghost && node.state === 'offline' && (
        <p>
          {node.unknown === 'node-silent'
            ? t('node:silentLead', { node: sanitizeInlineName(node.name) })
            : t('node:awayLead')}
        </p>
      )}
      {node.state === 'cut-off' && <CutOff node={node.name} />}
      {reachOf(node).isMember && node.stalledSince !== null && (
        <p>{t('node:stalledLead', { time: formatDateTime(node.stalledSince, locale) })}</p>
      )}
    </div>
  )
}

/** A node that was offline while corosync.conf changed cannot rejoin until it has the new file. */
function CutOff({ node }: { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  return (
    <>
      <p className="text-sm">{t('node:cutOffLead', { node: sanitizeInlineName(node) })}</p>
      {offered.has('corosync-repair') && (
        <p className="pt-2">
          <ButtonLink
            size="small"
            {...paths.planRun(cluster, toPlanSearch({ runbook: 'corosync-repair', input: { node } }))}
          >
            {t('node:corosyncRepair')}
          </ButtonLink>
        </p>
      )}
    </>
  )
}

function Up({ since }: { since: number }) {
  const { t, locale } = useLocale()
  const now = useNow()
  return <span>{t('node:upFor', { age: formatDuration(now - since, locale) })}</span>
}
