import type { RunReply, TranslatableMessage } from '@steward/contracts'
import type { T } from '../../../messages/index.ts'
import { joinSentences, needsUser, translateRunMessage } from '../../../runs/index.ts'
import { sanitizeInlineName } from '../../../ui/index.ts'
import { checkedGuestsOf, lacksKey, namesOf, type CheckedGuest, type ResultGuest } from './result-guests.ts'

type Headline = { head: string; leads: string[] }
type Run = Pick<RunReply, 'state' | 'result' | 'problem' | 'left' | 'steps' | 'title' | 'runs'>

/** What is true after a success, or the cause of a failure. null where the run's state says more. */
export function resultHeadlineOf(run: Run, guests: readonly ResultGuest[], t: T): Headline | null {
  const { state, result, problem, left } = run
  const pending = guests.filter((guest) => guest.state === 'pending')
  // A batch has no step of its own that could say what it waits for.
  const isBatch = state === 'running' && result.total > 0 && !run.runs.some(needsUser)
  if (isBatch && pending.length > 0 && pending.every(({ row }) => row?.state === 'running'))
    return { head: t('run:bootingHead', namesOf(pending, t)), leads: [t('run:bootingLead')] }
  if (state === 'failed' && problem && !left) {
    const { head, leads } = splitCause(problem, t)
    return { head, leads: [joinSentences([...leads, t('run:nothingChanged')])] }
  }
  if (state === 'undone' && problem && !left) {
    const { head, leads } = splitCause(problem, t)
    return { head: t('run:offWhy', { what: t('run:headUndoneAfter'), reason: head }), leads }
  }
  if (state !== 'succeeded' && state !== 'partly') return null
  if (result.unfinished.length > 0) return unfinishedHeadline(run, t)
  if (state === 'partly') return null
  const outcome = result.outcome
    ? translateRunMessage(t, result.outcome)
    : t('run:headSucceeded', { title: translateRunMessage(t, run.title) })
  const checked = checkedGuestsOf(guests)
  const allRun = checked.length === guests.length && checked.every(({ access }) => access.state === 'running')
  // After a restore or an import, that is the news, and not that the guest runs.
  const isFresh = /^done\.(clone|new|many)\./.test(result.outcome?.key ?? '')
  if (guests.length > 0 && allRun && isFresh) return runningHeadline(checked, t)
  const remark = leadRemarkOf(run)
  return { head: outcome, leads: remark ? [translateRunMessage(t, remark)] : [] }
}

/** The last step's remark is the verdict of a test or an update. For new guests, the live checks replace it. */
export const leadRemarkOf = ({ steps, result }: Pick<Run, 'steps' | 'result'>): TranslatableMessage | null =>
  result.created.length > 0 ? null : (steps.findLast(({ unneeded }) => !unneeded)?.problem ?? null)

/** The first sentence is the cause, and the others are advice. PVE's own message is too long for a headline. */
function splitCause(problem: TranslatableMessage, t: T): Headline {
  const text = translateRunMessage(t, problem)
  const end = problem.params?.['words'] === undefined ? /^(.+?)(?:\. |。)(.+)$/su : /^(.+?)(?:[.:] |[。：])(.+)$/su
  const [, head = text, rest] = end.exec(text) ?? []
  return { head, leads: rest === undefined ? [] : [rest] }
}

function unfinishedHeadline({ result: { unfinished, created } }: Run, t: T): Headline {
  const isMissing = ({ name }: { name: string }) =>
    created.some((guest) => guest.name === name && guest.state === 'not-created')
  const subjects = [...new Map(unfinished.map((item) => [item.name, item])).values()]
  const what = t(unfinished.every(isMissing) ? 'run:notCreatedHead' : 'run:notFinishedHead', namesOf(subjects, t))
  // Those that were skipped because of another failure add no cause of their own.
  const problems = unfinished.flatMap(({ name, problem }) =>
    problem && !/^many\.skipped-(dependency|failures)$/.test(problem.key) ? [{ name, problem }] : [],
  )
  const causes = Map.groupBy(problems, ({ problem }) => translateRunMessage(t, problem))
  if (problems[0] && causes.size === 1) {
    const { head, leads } = splitCause(problems[0].problem, t)
    return { head: t('run:offWhy', { what, reason: head }), leads }
  }
  const leads = [...causes].map(([reason, items]) => t('run:offWhy', { what: namesOf(items, t).names, reason }))
  return { head: what, leads: leads.slice(0, 3) }
}

function runningHeadline(guests: readonly CheckedGuest[], t: T): Headline {
  const booting = guests.filter(({ access }) => access.isBooting && !access.answersSsh)
  if (booting.length > 0) return { head: t('run:bootingHead', namesOf(booting, t)), leads: [t('run:bootingLead')] }
  const page = guests[0]?.access.setupPage
  if (page?.url)
    return {
      head: t('run:runningHead', { names: page.system, count: 1 }),
      leads: [t('run:setupLead', { address: new URL(page.url).host })],
    }
  const lead = joinSentences(signInAdvice(guests, t))
  return { head: t('run:runningHead', namesOf(guests, t)), leads: lead === '' ? [] : [lead] }
}

function signInAdvice(guests: readonly CheckedGuest[], t: T): string[] {
  const first = guests[0]?.access
  if (first?.installer && !first.answersSsh)
    return [
      t('run:installLead', { file: sanitizeInlineName(first.installer, 80) }),
      ...(first.settings.isWindows ? [t('run:windowsLead')] : []),
    ]
  if (first?.signIn === 'password') return [t('run:passwordLead')]
  if (first && lacksKey(first)) return [t('run:noKeyLead')]
  if (first?.setupPage && first.address !== null) return [t('run:setupClosedLead')]
  // Their rows say why.
  if (guests.some(({ access }) => access.address === null || access.refusesSsh)) return []
  const silent = guests.filter(({ access }) => !access.answersSsh)
  if (silent.length > 0) return first?.signIn === 'key' ? [t('run:noSshLead', namesOf(silent, t))] : []
  const keys = (first?.keys ?? []).map((name) => ({ name }))
  return [t('run:sshLead', namesOf(guests, t)), ...(keys.length > 0 ? [t('run:keyLead', namesOf(keys, t))] : [])]
}
