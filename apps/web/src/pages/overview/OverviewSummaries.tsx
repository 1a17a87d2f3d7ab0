import {
  type BackupTally,
  type ClusterSummary,
  type QuorumStatus,
  tallyBackups,
  ruleTraitsOf,
} from '@steward/contracts'
import { hasStorageFailed } from '@steward/verdicts'
import { Link, type LinkOptions } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import {
  mergeSharedStorages,
  type ClusterData,
  worstFindingTone,
  useClusterId,
  useFindings,
  useFindingsBySubject,
  useSummary,
  unknownReasonLabel,
} from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { cx, sanitizeInlineName, StatusIcon, Meter, Tag, toneTextClasses } from '../../ui/index.ts'
import { memoryHeadroomOf } from './memory-headroom.ts'
import {
  type SummaryText,
  summarizeBackups,
  summarizeNodeLoss,
  summarizeStorage,
  summarizeUpdates,
  summarizeUps,
  unknownSummary,
} from './summary-texts.ts'

type Props = {
  clusterData: ClusterData
  now: number
  /** Show one line per summary, for use below a problem. */
  brief: boolean
  /** The rule behind the headline. A summary that would repeat it is omitted. */
  headline: string | undefined
}

/** The overview's summaries of backups, updates, storage and node loss, each shown only where it applies. */
export function OverviewSummaries({ clusterData, now, brief, headline }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { summary, hasFailed } = useSummary()
  const { quorum } = clusterData.cluster
  const { repeats } = ruleTraitsOf(headline ?? '')
  const absent = hasFailed ? unknownSummary(t, unknownReasonLabel('read-failed', t)) : null
  const tally = summary && tallyBackups(clusterData.guests, summary.jobs, now)
  const findings = useFindings().rows
  const quorumTone = worstFindingTone(findings.filter(({ area, state }) => area === 'quorum' && state === 'open'))
  return (
    <ul
      aria-label={t('overview:answers')}
      data-brief={brief || undefined}
      className={cx(
        'group/answers grid border-b border-line-2 sm:auto-cols-fr sm:grid-flow-col',
        brief ? 'border-t sm:py-3.5' : 'sm:pt-5.5 sm:pb-6',
      )}
    >
      {clusterData.guests.some(({ template }) => !template) && repeats !== 'backups' && (
        <Answer
          label={t('overview:backups')}
          link={paths.backups(cluster)}
          text={tally ? summarizeBackups(t, tally, now) : absent}
        >
          {tally && <BackupCells tally={tally} />}
        </Answer>
      )}
      <Answer
        label={t('shell:updates')}
        link={paths.updates(cluster)}
        text={summary ? summarizeUpdates(t, summary.updates, findings, summary.guestUpdates) : absent}
      >
        {summary &&
          shortNames([...summary.updates.security, ...(summary.guestUpdates?.security ?? [])]).map((name) => (
            <Tag key={name} text={name} />
          ))}
      </Answer>
      {clusterData.storages.length > 0 && (
        <StorageAnswer
          clusterData={clusterData}
          forecast={summary?.fillsFirst ?? null}
          ofGuest={summary?.guestFillsFirst ?? null}
        />
      )}
      {clusterData.nodes.filter(({ ghost }) => !ghost).length > 1 && repeats !== 'quorum' && (
        <Answer
          label={t(quorum.state === 'lost' || quorum.state === 'split' ? 'overview:quorum' : 'overview:loss')}
          link={paths.cluster(cluster, 'quorum')}
          text={summarizeNodeLoss(t, quorum, memoryHeadroomOf(clusterData.nodes), quorumTone)}
        >
          <Voters quorum={quorum} />
        </Answer>
      )}
      {clusterData.cluster.ups && (
        <Answer
          label={t('overview:ups')}
          link={paths.cluster(cluster, 'power')}
          text={summarizeUps(t, clusterData.cluster.ups)}
        >
          {null}
        </Answer>
      )}
    </ul>
  )
}

/** `text` is null while the summary is loading, which takes the same space. */
type AnswerProps = { label: string; link: LinkOptions; text: SummaryText | null; children: ReactNode }

function Answer({ label, link, text, children }: AnswerProps) {
  const t = useT()
  const tone = text?.tone
  return (
    <li className="min-w-0 border-line not-first:max-sm:border-t sm:px-3.5 sm:not-first:border-s sm:first:ps-0 sm:last:pe-0 xl:px-5.5">
      <Link
        {...link}
        title={text?.note}
        className="group/answer text-sm max-sm:flex max-sm:min-h-touch max-sm:items-center max-sm:justify-between max-sm:gap-4 sm:block"
      >
        <span className="block whitespace-nowrap text-ink-2">{label}</span>{' '}
        <b
          className={cx(
            'flex min-w-0 items-center gap-1.75 leading-[1.32] font-medium sm:text-lg sm:tracking-snug xl:text-xl xl:group-data-brief/answers:text-lg',
            text ? tone && toneTextClasses[tone] : 'text-ink-3',
          )}
        >
          {tone && <StatusIcon name={tone} />}
          <span className="truncate underline-offset-4 group-hover/answer:underline">
            {text?.value ?? t('overview:head-checking')}
          </span>
        </b>{' '}
        <span className="block group-data-brief/answers:hidden max-sm:hidden">
          <span className="mt-2 mb-1.5 flex h-5 flex-wrap items-center gap-x-1 gap-y-4 overflow-hidden">
            {children}
          </span>{' '}
          <span className="block min-h-lh truncate text-xs text-ink-3">{text?.note}</span>
        </span>
      </Link>
    </li>
  )
}

/** A kernel is several packages with long names. */
const shortNames = (packages: readonly string[]): string[] =>
  [...new Set(packages.map((name) => name.replace(/^(?:proxmox|pve)-(kernel)-(\d+\.\d+).*/, '$1 $2')))].slice(0, 3)

const maxCells = 16
const cellClasses = {
  failed: 'bg-warn [clip-path:polygon(50%_0,100%_100%,0_100%)]',
  succeeded: 'bg-ink-2',
  unknown: 'border border-dashed border-unknown',
  older: 'bg-line-2',
}
const cellOrder = ['failed', 'succeeded', 'unknown', 'older'] as const

/** A cell for each guest, or for a share of many. */
function BackupCells({ tally }: { tally: BackupTally }) {
  const scale = Math.min(1, maxCells / cellOrder.reduce((sum, kind) => sum + tally[kind], 0))
  return (
    <span className="flex gap-0.75 forced-color-adjust-none" aria-hidden="true">
      {cellOrder.flatMap((kind) =>
        Array.from({ length: Math.ceil(tally[kind] * scale) }, (_, index) => (
          <i key={`${kind} ${index}`} className={cx('size-2.5 flex-none rounded-sm', cellClasses[kind])} />
        )),
      )}
    </span>
  )
}

/** The storage that is fullest, or while all have room, the one that will be full first. */
function StorageAnswer({
  clusterData,
  forecast,
  ofGuest,
}: {
  clusterData: ClusterData
  forecast: ClusterSummary['fillsFirst']
  ofGuest: ClusterSummary['guestFillsFirst']
}) {
  const t = useT()
  const cluster = useClusterId()
  const findings = useFindingsBySubject()
  const { meter } = findings
  // A node without data must not hide that another node can use the same storage.
  const all = mergeSharedStorages(
    clusterData.storages.toSorted((a, b) => Number(a.unknown !== null) - Number(b.unknown !== null)),
  )
  const known = all.filter(({ unknown }) => unknown === null).toSorted((a, b) => (b.fraction ?? 0) - (a.fraction ?? 0))
  const { tone } = meter('storage', known[0]?.fraction ?? null)
  const growing = tone
    ? undefined
    : known.find(({ storage, nodes }) => nodes.some((node) => `${node}/${storage}` === forecast?.id))
  const storage = growing ?? known[0]
  const unknown = [...new Set(all.filter((other) => other.unknown !== null).map((other) => other.storage))]
  // A backup server that is off between its jobs is only a notice.
  const failedRows = clusterData.storages.filter(
    (row) => hasStorageFailed(row) && findings.storage(row).some(({ severity }) => severity !== 'notice'),
  )
  const failed = [...new Set(failedRows.map((row) => row.storage))]
  const filling = clusterData.guests.find(({ id }) => id === ofGuest?.id)
  const guest = ofGuest && filling ? { name: filling.name ?? filling.id, days: ofGuest.days } : undefined
  const text = summarizeStorage(t, {
    storage,
    tone,
    days: growing && forecast ? forecast.days : null,
    unknown,
    failed,
    guest,
  })
  const fraction = text.tone === 'unknown' || failed.length > 0 ? null : (storage?.fraction ?? null)
  return (
    <Answer label={t('overview:storage')} link={paths.storages(cluster)} text={text}>
      <Meter
        {...meter('storage', fraction)}
        label={t('overview:filledOf', { storage: sanitizeInlineName(storage?.storage ?? '') })}
      />
    </Answer>
  )
}

function Voters({ quorum: { votes } }: { quorum: QuorumStatus }) {
  const isNamed = votes.length <= 4
  return (
    <span
      className={cx('flex min-w-0 flex-1 forced-color-adjust-none', isNamed ? 'gap-0.75' : 'gap-0.5')}
      aria-hidden="true"
    >
      {votes.map(({ node, present }) => (
        <span
          key={node}
          className={cx(
            'h-4 truncate rounded-sm text-2xs leading-4 font-medium',
            isNamed ? 'px-2' : 'max-w-2.5 flex-1',
            present ? 'bg-ink-2 text-on-ink' : 'text-ink-3 inset-ring inset-ring-line-2',
          )}
        >
          {isNamed && sanitizeInlineName(node, 24)}
        </span>
      ))}
    </span>
  )
}
