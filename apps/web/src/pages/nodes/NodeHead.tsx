import type { NodeRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { NodeActions } from '../../actions/index.ts'
import { useNow } from '../../api/index.ts'
import { nodeState, useClusterId } from '../../cluster/index.ts'
import { formatDuration, formatMoment } from '../../format/index.ts'
import { useSpeech, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toSearch, useOffered } from '../../runs/index.ts'
import { ButtonLink, CopyButton, Crumbs, Icon, inSentence, ObjectHead, Quote, State } from '../../ui/index.ts'

export function NodeHead({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { mark, tone, word } = nodeState(node, t)
  const quoted = (text: string | null) => (text === null ? '?' : <Quote text={text} max={60} />)
  return (
    <>
      <Crumbs label={t('node:title')}>
        <Link {...paths.nodes(cluster)}>{t('nodes:title')}</Link>
        <Icon name="right" size={12} />
        <Quote text={node.name} max={63} />
      </Crumbs>
      <ObjectHead
        name={node.name}
        state={
          <State mark={mark} tone={tone}>
            {word}{' '}
            {node.startedAt !== null && node.state === 'online' && node.unknown === null && (
              <Up since={node.startedAt} />
            )}
          </State>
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
          { label: 'PVE', value: quoted(node.version), onPhone: true },
          { label: t('node:kernel'), value: quoted(node.kernel) },
          { label: t('node:cpuModel'), value: quoted(node.cpuModel) },
        ]}
      />
      <Remarks node={node} />
    </>
  )
}

function Remarks({ node }: { node: NodeRow }) {
  const { t, locale } = useSpeech()
  const { reason } = nodeState(node, t)
  return (
    <div className="grid gap-1 pb-3 text-sm empty:hidden">
      {reason !== null && <p className="text-ink-2">{node.state === 'offline' ? t('nodes:awayWhy') : reason}</p>}
      {node.ghost && <p>{t('node:ghostLead')}</p>}
      {!node.ghost && node.state === 'offline' && (
        <p>
          {node.unknown === 'node-silent' ? t('node:silentLead', { node: inSentence(node.name) }) : t('node:awayLead')}
        </p>
      )}
      {node.state === 'cut-off' && <CutOff node={node.name} />}
      {node.state === 'online' && node.stalledSince !== null && (
        <p>{t('node:stalledLead', { time: formatMoment(node.stalledSince, locale) })}</p>
      )}
    </div>
  )
}

/** A node that was offline while corosync.conf changed cannot rejoin until it has the new file. */
function CutOff({ node }: { node: string }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOffered()
  return (
    <>
      <p className="text-sm">{t('node:cutOffLead', { node: inSentence(node) })}</p>
      {offered.has('corosync-repair') && (
        <p className="pt-2">
          <ButtonLink
            size="small"
            {...paths.planRun(cluster, toSearch({ runbook: 'corosync-repair', input: { node } }))}
          >
            {t('node:corosyncRepair')}
          </ButtonLink>
        </p>
      )}
    </>
  )
}

function Up({ since }: { since: number }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  return <span>{t('node:upFor', { age: formatDuration(now - since, locale) })}</span>
}
