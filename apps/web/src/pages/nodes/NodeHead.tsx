import type { NodeRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useMayOpen, useNow, useSession } from '../../api/index.ts'
import { nodeState, useClusterId, useNodes } from '../../facts/index.ts'
import { formatDuration, formatMoment } from '../../format/index.ts'
import { useSpeech, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toSearch, useOffered } from '../../runs/index.ts'
import {
  Badge,
  ButtonLink,
  CopyButton,
  Crumbs,
  Icon,
  inSentence,
  PageHead,
  Quote,
  RunTexts,
  State,
} from '../../ui/index.ts'
import { VersionsLink } from '../../versions/index.ts'

export function NodeHead({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const hasShell = useMayOpen('shells', cluster)
  return (
    <>
      <Crumbs label={t('node:title')}>
        <Link {...paths.nodes(cluster)}>{t('nodes:title')}</Link>
        <Icon name="right" size={12} />
        <Quote text={node.name} max={63} />
        <CopyButton text={node.name} />
      </Crumbs>
      <PageHead
        title={inSentence(node.name, 63)}
        size="headline"
        lead={<Lead node={node} />}
        aside={
          <span className="inline-flex flex-wrap gap-2">
            {hasShell && node.state === 'online' && (
              <ButtonLink {...paths.shell(cluster, node.name)}>
                <Icon name="shell" size={14} />
                {t('console:shell')}
              </ButtonLink>
            )}
            <VersionsLink of="node" id={node.name} />
          </span>
        }
      >
        <Quote text={node.name} max={63} />
      </PageHead>
      {node.state === 'online' && (
        <RunTexts>
          <Power node={node} />
        </RunTexts>
      )}
    </>
  )
}

function Lead({ node }: { node: NodeRow }) {
  const { t, locale } = useSpeech()
  const { mark, tone, word, reason } = nodeState(node, t)
  const flagged = tone === 'critical' || tone === 'warn' || tone === 'unknown' ? tone : null
  return (
    <>
      <p className="flex flex-wrap items-center gap-x-4 gap-y-1.5 text-sm text-ink-2">
        {flagged ? (
          <Badge kind={flagged}>{word}</Badge>
        ) : (
          <State mark={mark} tone={tone}>
            {word}
          </State>
        )}
        {reason !== null && <span>{node.state === 'offline' ? t('nodes:awayWhy') : reason}</span>}
        {node.startedAt !== null && node.state === 'online' && node.unknown === null && <Up since={node.startedAt} />}
        {node.version !== null && <span>{t('node:pve', { version: inSentence(node.version, 24) })}</span>}
        {node.address !== null && (
          <span className="inline-flex items-center gap-1.75 align-middle">
            {t('node:address', { address: inSentence(node.address, 45) })} <CopyButton text={node.address} />
          </span>
        )}
      </p>
      {node.ghost && <p className="text-sm">{t('node:ghostLead')}</p>}
      {!node.ghost && node.state === 'offline' && (
        <p className="text-sm">
          {node.unknown === 'node-silent' ? t('node:silentLead', { node: inSentence(node.name) }) : t('node:awayLead')}
        </p>
      )}
      {node.state === 'cut-off' && <CutOff node={node.name} />}
      {node.state === 'online' && node.stalledSince !== null && (
        <p className="text-sm">{t('node:stalledLead', { time: formatMoment(node.stalledSince, locale) })}</p>
      )}
    </>
  )
}

/** A node that was away while the cluster changed corosync.conf keeps out until it has the new one. */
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

const commands = ['reboot', 'shutdown'] as const

/** Restarting and shutting down a node; each opens its forecast. */
function Power({ node: { name: node, maintenance } }: { node: NodeRow }) {
  const t = useT()
  const { rows } = useNodes()
  const cluster = useClusterId()
  const offered = useOffered()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  if (!signedIn || !offered.has('node-power')) return null
  return (
    <div className="flex flex-wrap items-center gap-2 pb-6">
      {commands.map((command) => (
        <ButtonLink
          key={command}
          {...paths.planRun(cluster, toSearch({ runbook: 'node-power', input: { node, command } }))}
        >
          {t(`actions:node-${command}`)}
        </ButtonLink>
      ))}
      {rows.length > 1 &&
        (maintenance ? (
          <ButtonLink
            {...paths.planRun(cluster, toSearch({ runbook: 'node-maintenance', input: { node, on: false } }))}
          >
            {t('actions:node-maintenance-end')}
          </ButtonLink>
        ) : (
          <ButtonLink {...paths.planRun(cluster, toSearch({ runbook: 'node-empty', input: { node } }))}>
            {t('actions:node-empty')}
          </ButtonLink>
        ))}
      {rows.length > 1 && (
        <ButtonLink {...paths.planRun(cluster, toSearch({ runbook: 'node-retire', input: { node } }))}>
          {t('actions:node-retire')}
        </ButtonLink>
      )}
    </div>
  )
}
