import type { RebuildGuest, RebuildSummary, RunReply } from '@steward/contracts'
import { Link, useRouter } from '@tanstack/react-router'
import { GuestRowActions } from '../../../actions/index.ts'
import { api, invalidate, useSubmit } from '../../../api/index.ts'
import { FormError, GuestStateText, useClusterId, useGuests } from '../../../cluster/index.ts'
import { useLocale, useT, type T } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { confirmRun, isRunFinished, toRunRequest, translateRunMessage, useRuns } from '../../../runs/index.ts'
import {
  Button,
  ResultColumn,
  sanitizeInlineName,
  StatusLabel,
  UntrustedText,
  type ResultLine,
} from '../../../ui/index.ts'
import { useManualStep } from '../../manual-step/index.ts'
import { RenewOwnAccess } from '../../reinstalled/index.ts'
import { RunDecisionPanel, RunHeaderActions, useRunDecision } from '../Decisions.tsx'
import { PauseReason } from '../PausedRunNotice.tsx'
import { RunCrumbs } from '../RunCrumbs.tsx'
import { RunDetails } from '../RunDetails.tsx'
import { RunHead } from '../RunHead.tsx'
import { FileDifferences, TodoList } from './ByHand.tsx'
import { dataText, returns, withOrigin } from './guest-texts.ts'
import { GuestRows } from './GuestRows.tsx'
import { RebuildStages } from './RebuildStages.tsx'
import { useRebuilds } from './use-rebuilds.ts'
import { useScrollToTop } from './use-scroll-to-top.ts'

type Props = { run: RunReply; rebuild: RebuildSummary }

export function RebuildRun({ run, rebuild }: Props) {
  const { t, locale } = useLocale()
  const node = run.subject.id
  const terminal = useManualStep(run)
  const { runs } = useRebuilds(node, rebuild.savedAt)
  const guests = rebuild.guests.map((guest) => withOrigin(guest, runs))
  const isActive = run.state === 'running' || run.state === 'paused'
  const isDone = run.state === 'succeeded' && !terminal.manual
  useScrollToTop(!isActive && !terminal.manual)
  const lineOf = (guest: RebuildGuest): ResultLine => ({
    mark: guest.isBack ? 'ok' : guest.way === 'lost' ? 'critical' : 'off',
    text: sanitizeInlineName(guest.name),
    small: dataText(guest, run.startedAt, t, locale),
  })
  return (
    <>
      <RunCrumbs subject={run.subject} id={run.id} />
      <RunHead
        run={run}
        guests={[]}
        headline={isDone ? headlineOf(node, guests, t) : null}
        actions={isActive ? <RunHeaderActions run={run} /> : <Actions run={run} />}
      />
      <PauseReason run={run} />
      {run.may.takeOver && <RunDecisionPanel run={run} />}
      {!isDone && (
        <div className="grid grid-cols-1 gap-x-12 border-t-2 border-ink pt-2 md:grid-cols-[minmax(0,1fr)_20.5rem]">
          <RebuildStages run={run} {...terminal} />
          {isActive && <ResultColumn label={t('shell:guests')} lines={guests.map(lineOf)} />}
        </div>
      )}
      {!isActive && <Result run={run} rebuild={{ ...rebuild, guests }} />}
      <FileDifferences files={rebuild.files} />
      <RunDetails run={run} />
    </>
  )
}

function headlineOf(node: string, guests: readonly RebuildGuest[], t: T): { head: string; leads: string[] } | null {
  const own = guests.filter(({ way }) => way !== 'elsewhere')
  const lead = (key: 'lostGuests' | 'waitingGuests' | 'heldGuests', some: readonly RebuildGuest[]) =>
    some.length > 0 ? [t(`rebuild:${key}`, { names: some.map(({ name }) => sanitizeInlineName(name)).join(', ') })] : []
  if (own.length === 0) return null
  return {
    head: t('rebuild:done', { node, back: own.filter(({ isBack }) => isBack).length, count: own.length }),
    leads: [
      ...lead(
        'lostGuests',
        own.filter(({ way }) => way === 'lost'),
      ),
      ...lead(
        'waitingGuests',
        own.filter(({ way }) => way === 'waiting'),
      ),
      ...lead(
        'heldGuests',
        own.filter(({ obstacles }) => obstacles.length > 0),
      ),
    ],
  }
}

/** The node has rolled the change back, so only a new plan can make it again. */
const hasExpired = ({ problem }: RunReply): boolean =>
  /^(?:rebuild\.network-returned|firewall\.trial-over)$/.test(problem?.key ?? '')

/** A new plan has only what is left, and can have other choices, such as an older backup. */
function Actions({ run }: { run: RunReply }) {
  const t = useT()
  const cluster = useClusterId()
  const router = useRouter()
  const decision = useRunDecision(run)
  const planRest = useSubmit(async () => {
    if (run.may.giveUp) await api.decideRun({ params: { cluster, run: String(run.id) }, body: { what: 'give-up' } })
    await invalidate('readRun', 'listRuns')
    await router.navigate(paths.nodeRebuild(cluster, run.subject.id))
  })
  return (
    <div className="flex flex-wrap content-start gap-2 sm:justify-end">
      {run.may.retry && !hasExpired(run) && (
        <Button icon="restart" busy={decision.busy} onClick={() => decision.run('retry')}>
          {t('run:retry')}
        </Button>
      )}
      {(run.may.giveUp || isRunFinished(run)) && (
        <Button
          variant={run.state === 'succeeded' ? 'plain' : 'primary'}
          busy={planRest.busy}
          onClick={() => planRest.run()}
        >
          {t('rebuild:planRest')}
        </Button>
      )}
      <FormError error={decision.error ?? planRest.error} />
    </div>
  )
}

function Result({ run, rebuild: { guests, todo } }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const { rows } = useGuests()
  function cellsOf(guest: RebuildGuest) {
    const row = rows.find(
      ({ vmid, name }) => vmid === guest.vmid && (guest.isBack || (!returns(guest) && name === guest.name)),
    )
    const absent = (
      <StatusLabel mark={guest.isBack ? 'unknown' : 'off'}>
        {t(guest.isBack ? 'rebuild:notListed' : 'rebuild:notBack')}
      </StatusLabel>
    )
    return {
      name: row && (
        <Link {...paths.guest(cluster, row.id)}>
          <UntrustedText text={guest.name} max={63} />
        </Link>
      ),
      data: dataText(guest, run.endedAt ?? run.startedAt, t, locale),
      state: row ? <GuestStateText guest={row} /> : returns(guest) && absent,
      action: row && (
        <span className="flex items-center gap-4">
          {row.state === 'running' && (
            <Link {...paths.console(cluster, row.id)} className="link-action tap">
              {t('actions:console')}
            </Link>
          )}
          <GuestRowActions guest={row} menuOnly />
        </span>
      ),
    }
  }
  const isResumed = useRuns().rows.some(
    ({ id, runbook, state }) => id > run.id && runbook === 'jobs-resume' && state === 'succeeded',
  )
  const next = run.next.flatMap(({ runbook, input, title }): ResultLine | [] => {
    const request = toRunRequest({ runbook, input: JSON.stringify(input) })
    if (!request) return []
    const text = translateRunMessage(t, title)
    const action = (
      <Button size="small" wrap onClick={() => confirmRun(cluster, request, text)}>
        {text}
      </Button>
    )
    if (runbook !== 'jobs-resume') return { text: t('rebuild:leftOver'), action }
    return isResumed
      ? { mark: 'ok', text: t('rebuild:jobsResumed') }
      : { mark: 'warn', text: t('rebuild:jobsPaused'), small: t('rebuild:jobsPausedWhy'), action }
  })
  const prepare: ResultLine = {
    text: t('rebuild:prepare'),
    action: (
      <Link {...paths.nodeRecovery(cluster, run.subject.id)} className="link-action tap whitespace-nowrap">
        {t('actions:node-recovery')}
      </Link>
    ),
  }
  const refused = run.steps.flatMap(({ id, unanswered, title, problem, words }): ResultLine[] =>
    unanswered && problem && /^(?:system|storages)-/.test(id)
      ? [
          {
            mark: 'warn',
            text: translateRunMessage(t, title),
            small: words ? sanitizeInlineName(words, 300) : translateRunMessage(t, problem),
          },
        ]
      : [],
  )
  return (
    <div className="border-t-2 border-ink pt-2">
      <GuestRows guests={guests} stateLabel={t('run:columnState')} cellsOf={cellsOf} />
      <div className="grid grid-cols-1 gap-x-10 pt-4 md:grid-cols-2">
        <div>
          <ResultColumn label={t('rebuild:next')} lines={run.state === 'succeeded' ? [...next, prepare] : next} />
          <ResultColumn label={t('rebuild:refused')} lines={refused} />
          <RenewOwnAccess node={run.subject.id} />
        </div>
        <TodoList node={run.subject.id} todo={todo} />
      </div>
    </div>
  )
}
