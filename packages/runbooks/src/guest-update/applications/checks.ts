import type { RollbackCoverage, RunCheck } from '@steward/contracts'
import { formatDisplaySize } from '@steward/pve-format'
import { advise, block, inform, listChecks, ok, warn } from '../../define-runbook.ts'
import { say } from '../../say.ts'
import { guestExistsCheck, unlockedChecks } from '../../shared/guest/checks.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import { obstacleChecks, saveChecks } from '../checks.ts'
import { rollbackWithinSec } from '../recovery-steps.ts'
import { joinSome } from '../report.ts'
import { mayRollBack } from '../rollback-rule.ts'
import { leftAloneMessage } from './describe.ts'
import { onFailureOf, type ApplicationInput, type ApplicationReadings, type ProjectFacts } from './readings.ts'

export function applicationChecks(input: ApplicationInput, readings: ApplicationReadings): RunCheck[] {
  const { guest, isEnabled, obstacle, project, webPage } = readings
  if (!guest) return [guestExistsCheck(readings)]
  if (!isEnabled) return [block('settings', say('application.off'))]
  if (obstacle) return obstacleChecks(obstacle, readings)
  // The plan lists the missing permission by itself.
  if (readings.isHidden) return []
  if (!project) return [block('project', say('application.not-listed', { name: input.name }))]
  const refusal = refusalOf(project)
  if (refusal) return [refusal]
  return listChecks(
    quorateCheck(readings),
    unlockedChecks(readings),
    imageChecks(project),
    historyChecks(input, readings),
    saveChecks(readings),
    coverageChecks(project.coverage),
    ok('check', webPage === null ? say('application.will-check') : say('application.will-check-page', { webPage })),
    recoveryChecks(input, readings),
  )
}

/** Why a project is not updated as it is. The run asks again, with a fresh listing. */
export function refusalOf({ leftAlone, tool, missingRoom }: ProjectFacts): RunCheck | null {
  if (leftAlone) return block('project', leftAloneMessage(leftAlone, tool), 'applications')
  if (!missingRoom) return null
  const { path, freeBytes, neededBytes } = missingRoom
  const sizes = { free: formatDisplaySize(freeBytes), needed: formatDisplaySize(neededBytes) }
  return block('room', say('application.no-room', { path, ...sizes }))
}

function imageChecks({ services, sharedTags }: ProjectFacts): RunCheck[] {
  const newer = services.flatMap(({ name, update }) => (update === 'available' ? name : []))
  const replaced = services.flatMap(({ image, update }) => (update === 'available' ? image : []))
  const finished = services.filter(({ state, image }) => state === 'stopped' && !replaced.includes(image))
  return listChecks(
    newer.length > 0 && finished.length > 0 && advise('jobs', say('application.not-run', { names: namesOf(finished) })),
    newer.length > 0
      ? inform('images', say('application.images', { names: joinSome(newer) }))
      : ok('images', say('application.will-count')),
    sharedTags.length > 0 &&
      inform(
        'images-shared',
        say('application.shared-tags', { names: joinSome([...new Set(sharedTags.map(({ name }) => name))]) }),
      ),
  )
}

function historyChecks(
  { by }: ApplicationInput,
  { brokeBefore, isUndecided, undecided }: ApplicationReadings,
): RunCheck[] {
  const other = undecided === '' ? { context: 'packages' } : { name: undecided ?? '' }
  return listChecks(
    brokeBefore &&
      by === 'user' &&
      warn('broke-before', say(isUndecided ? 'application.still-undecided' : 'application.broke-before')),
    brokeBefore && by === 'batch' && block('broke-before', say('application.broke-before-batch')),
    undecided !== null && (by === 'user' ? warn : block)('undecided', say('application.other-undecided', other)),
  )
}

const namesOf = (entries: readonly { name: string }[]): string => joinSome(entries.map(({ name }) => name))

export function coverageChecks({ covered, outside, others }: RollbackCoverage): RunCheck[] {
  const known = others.filter(({ kind }) => kind !== 'unknown')
  const byHand = known.filter(({ startsAtBoot }) => !startsAtBoot)
  return listChecks(
    inform(
      'coverage-covered',
      say('application.covers', covered.length > 0 ? { context: 'data', names: namesOf(covered) } : {}),
    ),
    outside.length > 0 && advise('coverage-outside', say('application.leaves', { names: namesOf(outside) })),
    known.length > 0 && inform('coverage-others', say('application.also-others', { names: namesOf(known) })),
    known.length < others.length && inform('coverage-unknown', say('application.others-unknown')),
    byHand.length > 0 && inform('coverage-by-hand', say('application.others-stay-off', { names: namesOf(byHand) })),
  )
}

function recoveryChecks(input: ApplicationInput, readings: ApplicationReadings): RunCheck[] {
  if (mayRollBack(readings))
    return onFailureOf(input, readings) === 'ask'
      ? [ok('recovery', say('application.will-ask'))]
      : [ok('recovery', say('application.will-roll-back', { minutes: rollbackWithinSec / 60 }))]
  const says = say(readings.self ? 'application.own-guest' : 'application.will-offer-restore')
  return [input.onFailure === 'roll-back' ? block('recovery', says) : ok('recovery', says)]
}
