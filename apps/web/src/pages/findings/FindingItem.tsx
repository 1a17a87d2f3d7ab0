import type { FindingRow } from '@steward/contracts'
import { Link, useParams } from '@tanstack/react-router'
import { useState } from 'react'
import { useNow } from '../../api/index.ts'
import {
  flagOf,
  guideLines,
  guideTitle,
  nameOf,
  sayRule,
  shownState,
  useClusterId,
  useGuests,
} from '../../facts/index.ts'
import { formatAge, formatMoment } from '../../format/index.ts'
import { useSpeech, useT } from '../../messages/index.ts'
import {
  Button,
  ButtonLink,
  Card,
  Clauses,
  CodeLine,
  Badge,
  HelpTexts,
  Notice,
  Point,
  Points,
  Quote,
  RunTexts,
} from '../../ui/index.ts'
import { paths } from '../../routes/index.ts'
import { OfferLinks, FixLink, runName, useOffered } from '../../runs/index.ts'
import { BackupLinks } from './BackupLinks.tsx'
import { cutAt } from './cut-at.ts'
import { FindingCauses } from './FindingCauses.tsx'
import { FindingEvidence } from './FindingEvidence.tsx'
import { FindingFrame } from './FindingFrame.tsx'
import { FindingNotes } from './FindingNotes.tsx'
import { NetworkApplied } from './NetworkApplied.tsx'
import { goneNodeOf, useNetworkChange } from './use-network-change.ts'

type Props = { row: FindingRow; all: readonly FindingRow[]; /** The address names it. */ marked?: boolean }

/** A finding: the sentence, and on demand the detail, what it costs, what to do, what it was judged on. */
export function FindingItem({ row, all, marked = false }: Props) {
  const t = useT()
  const [open, setOpen] = useState(marked)
  const folded = all.filter((other) => other.under === row.id)
  const goneNode = goneNodeOf(row)
  return (
    <FindingFrame
      marked={marked}
      {...(marked ? { ref: intoView } : {})}
      flag={
        <Badge kind={row.state === 'resolved' ? 'ok' : flagOf[row.severity]}>
          {t(`findings:severity-${row.severity}`)}
        </Badge>
      }
      since={<When row={row} />}
      title={<Clauses text={sayRule(t, row.rule, 'says', row.params)} />}
      detail={<Detail row={row} />}
      action={
        <span className="inline-flex flex-wrap justify-end gap-2">
          {row.resolvedAt === null && <WayOut row={row} />}
          <Button onClick={() => setOpen(!open)} aria-expanded={open}>
            {t(open ? 'findings:close' : 'findings:show')}
          </Button>
        </span>
      }
    >
      {goneNode !== null && <NetworkApplied node={goneNode} />}
      {folded.length > 0 && <Folded rows={folded} />}
      {open && (
        <HelpTexts rows={4}>
          <Opened row={row} />
        </HelpTexts>
      )}
    </FindingFrame>
  )
}

/** Problems that have a page of their own, with all that can be done about them. */
function WayOut({ row }: { row: FindingRow }) {
  const t = useT()
  const cluster = useClusterId()
  const here = useParams({ strict: false }).node
  const [node = ''] = row.subject.id.split('/')
  if (node === here) return null
  const page =
    row.rule === 'node-offline' || row.rule === 'node-ghost'
      ? paths.node(cluster, node)
      : row.rule === 'quorum-lost' || row.rule === 'quorum-split'
        ? paths.quorum(cluster)
        : null
  return (
    page && (
      <ButtonLink look="primary" {...page}>
        {t('findings:wayOut')}
      </ButtonLink>
    )
  )
}

/** A finding that was opened by a link is scrolled into view. */
export const intoView = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'center' })

export function When({ row }: { row: FindingRow }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  const state = shownState(row, now)
  return (
    <>
      {row.resolvedAt === null
        ? t('findings:noticed', { age: formatAge(now - row.since, locale) })
        : t('findings:resolvedAt', { time: formatMoment(row.resolvedAt, locale, now) })}
      {state !== 'open' && state !== 'resolved' && <> · {t(`findings:state-${state}`)}</>}
    </>
  )
}

/** The subject is a link where the sentence names it, else before the sentence. */
function Detail({ row }: { row: FindingRow }) {
  const t = useT()
  const { name } = row.params
  // Many sentences name the guest by its ID. The link, which has both, takes that place.
  const named = row.subject.kind === 'guest' && typeof name === 'string' ? { guest: name } : {}
  const plain = sayRule(t, row.rule, 'detail', row.params)
  const text =
    named.guest && !cutAt(plain, named.guest) ? sayRule(t, row.rule, 'detail', { ...row.params, ...named }) : plain
  const [first = ''] = row.subject.id.split('/')
  const isNamed = row.subject.kind === 'guest' || row.subject.kind === 'node'
  const [before, after] = (isNamed && cutAt(text, typeof name === 'string' ? name : first)) || ['', ` ${text}`]
  return (
    <>
      {before}
      <SubjectLink row={row} />
      {after}
    </>
  )
}

export function SubjectLink({ row }: { row: FindingRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { kind, id } = row.subject
  const [first = '', second = ''] = id.split('/')
  const name = typeof row.params['name'] === 'string' ? row.params['name'] : id
  const { storage, node } = row.params
  if (kind === 'guest')
    return (
      <Link className="link" {...paths.guest(cluster, first)}>
        <Quote text={name === id || name === first ? first : `${name} (${first})`} max={80} />
      </Link>
    )
  if (kind === 'node')
    return (
      <Link className="link" {...paths.node(cluster, first)}>
        <Quote text={nameOf(row)} max={80} />
      </Link>
    )
  if (kind === 'storage' && typeof storage === 'string' && typeof node === 'string')
    return (
      <Link className="link" {...paths.storage(cluster, node, storage)}>
        <Quote text={first === storage ? storage : `${storage} (${node})`} max={80} />
      </Link>
    )
  if (row.area === 'quorum')
    return (
      <Link className="link" {...paths.quorum(cluster)}>
        {t('shell:quorum')}
      </Link>
    )
  if (kind === 'steward' && first === 'notifications')
    return (
      <Link className="link" {...paths.notificationTarget(second)}>
        <Quote text={String(row.params['target'])} max={60} />
      </Link>
    )
  if (kind === 'steward' && first === 'data')
    return (
      <Link className="link" {...paths.ownBackup()}>
        Steward
      </Link>
    )
  if (kind === 'steward' && first === 'runs')
    return (
      <Link className="link" {...paths.run(cluster, Number(second))}>
        {runName(Number(second))}
      </Link>
    )
  return kind === 'cluster' ? null : (
    <span>
      {t(`findings:subject-${kind}`)} <Quote text={id} max={80} />
    </span>
  )
}

function Folded({ rows }: { rows: readonly FindingRow[] }) {
  const t = useT()
  const [open, setOpen] = useState(false)
  return (
    <>
      <p className="text-sm">
        <button type="button" className="link" aria-expanded={open} onClick={() => setOpen(!open)}>
          {t('findings:folded', { count: rows.length })}
        </button>
      </p>
      {open && (
        <div className="pt-6">
          <Points>
            {rows.map((row) => (
              <Point key={row.id} mark={flagOf[row.severity]} small={<SubjectLink row={row} />}>
                {sayRule(t, row.rule, 'says', row.params)}
              </Point>
            ))}
          </Points>
        </div>
      )}
    </>
  )
}

/** A finding that comes and goes is described in the past tense, with its times. */
function Recurred({ row }: { row: FindingRow }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  const params = {
    count: row.flaps + 1,
    since: formatMoment(row.firstSeenAt, locale, now),
    until: row.resolvedAt === null ? '' : formatMoment(row.resolvedAt, locale, now),
  }
  return <Notice>{t(row.resolvedAt === null ? 'findings:recurring' : 'findings:recurred', params)}</Notice>
}

function Opened({ row }: { row: FindingRow }) {
  const t = useT()
  const isReturning = useNetworkChange(goneNodeOf(row))?.isReturning
  return (
    <div className="mt-4 grid content-start gap-4">
      {row.unseenSince !== null && <Notice>{t('findings:unseen')}</Notice>}
      {row.flaps > 0 && <Recurred row={row} />}
      <p className="text-sm">
        <b className="font-medium">{t('findings:cost')}</b>{' '}
        <span className="text-ink-2">{sayRule(t, row.rule, 'cost', row.params)}</span>
      </p>
      <FindingCauses row={row} />
      <Card look="next">
        <p className="text-sm font-medium">{t(isReturning ? 'findings:nextIfAway' : 'findings:next')}</p>
        <p className="font-medium">{guideTitle(t, row)}</p>
        {row.subject.kind === 'guest' && row.resolvedAt === null && (
          <FixLink
            fixes={[row.fix, row.rule]}
            vmid={Number(row.subject.id.split('/')[0])}
            {...(row.params['count'] === 1 && { snapshot: String(row.params['snapshots'] ?? '') })}
          />
        )}
        {row.subject.kind === 'node' && row.resolvedAt === null && row.params['service'] !== undefined && (
          <RunTexts>
            <OfferLinks
              fixes={[row.fix, row.rule]}
              about={{ node: row.subject.id.split('/')[0] ?? '', service: String(row.params['service']) }}
            />
          </RunTexts>
        )}
        {row.resolvedAt === null && <FormLink row={row} />}
        {row.resolvedAt === null && row.rule === 'guest-not-restored' && <RestoreLink params={row.params} />}
        {row.resolvedAt === null && row.rule === 'guest-lost-in-restore' && <BackupLinks params={row.params} />}
        {guideLines(t, row).map((line) =>
          line.startsWith('$ ') ? (
            <CodeLine key={line} command={line.slice(2)} />
          ) : (
            <p key={line} className="text-sm">
              {line}
            </p>
          ),
        )}
      </Card>
      <FindingEvidence row={row} />
      <FindingNotes row={row} />
    </div>
  )
}

/** Its old storage may be why it could not be restored, so the form lets another one be chosen. */
function RestoreLink({ params: { name, archive, node, vmid, run, here } }: Pick<FindingRow, 'params'>) {
  const t = useT()
  const cluster = useClusterId()
  const isTaken = useGuests().rows.some((row) => row.vmid === vmid)
  if (!useOffered().has('backup-restore')) return null
  if (here !== 1)
    return (
      <ButtonLink {...paths.run(cluster, Number(run))}>
        {t('findings:openRun', { run: runName(Number(run)) })}
      </ButtonLink>
    )
  // Another guest may have its number by now; the form then proposes a free one.
  const number = isTaken ? {} : { vmid: String(vmid) }
  const given = { archive: String(archive), from: String(node), target: String(node), ...number }
  return (
    <ButtonLink look="primary" wrap {...paths.askRun(cluster, { runbook: 'backup-restore', given })}>
      {t('findings:restoreRemoved', { name: String(name) })}
    </ButtonLink>
  )
}

/** Runs that need input first, or concern a whole node. */
const forms: Readonly<Record<string, { runbook: string; label: 'backupJobNew' | 'freeRepositories' }>> = {
  'backup-job-missing': { runbook: 'backup-job-create', label: 'backupJobNew' },
  'guests-not-backed-up': { runbook: 'backup-job-create', label: 'backupJobNew' },
  'repository-enterprise-without-subscription': { runbook: 'node-free-repositories', label: 'freeRepositories' },
  'repository-none-enabled': { runbook: 'node-free-repositories', label: 'freeRepositories' },
}

function FormLink({ row: { rule, subject } }: { row: FindingRow }) {
  const t = useT()
  const cluster = useClusterId()
  const form = forms[rule]
  if (!form) return null
  const given = subject.kind === 'node' ? { node: subject.id.split('/')[0] ?? '' } : {}
  return (
    <ButtonLink {...paths.askRun(cluster, { runbook: form.runbook, given })}>{t(`findings:${form.label}`)}</ButtonLink>
  )
}
