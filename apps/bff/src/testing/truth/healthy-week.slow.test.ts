import type { ScheduleAction } from '@steward/contracts'
import { expect, onTestFinished, test } from 'vitest'
import { harmless, setSystem, turnOn } from '../../updates/guests/testing/lab.ts'
import { stepTime } from '../../changes/runs/testing/steps.ts'
import { params } from '../../changes/runs/testing/world.ts'
import { callAsRoot } from '../steward.ts'
import { openLab, type Lab } from './lab.ts'

const hour = 3600

async function run(lab: Lab, runbook: string, input: object) {
  const plan = await lab.world.plan(runbook, input)
  expect(plan.checks.filter(({ level }) => level === 'block')).toEqual([])
  expect(await lab.carryOut(plan)).toMatchObject({ runbook, state: 'succeeded' })
}
const inPve = (lab: Lab, path: string, args = {}) => callAsRoot(lab.world.simulator, { method: 'POST', path, args })

const days: ((lab: Lab) => Promise<unknown>)[] = [
  (lab) => run(lab, 'guest-migrate', { vmid: 102, target: 'beech' }),
  (lab) => inPve(lab, '/nodes/beech/lxc/102/migrate', { target: 'ash', restart: 1 }),
  (lab) => setSystem(lab.world, 101, { packages: [{ ...harmless, needsReboot: true }] }),
  (lab) => run(lab, 'node-power', { node: 'chestnut', command: 'reboot' }),
  (lab) => inPve(lab, '/nodes/chestnut/status', { command: 'reboot' }),
  (lab) => run(lab, 'restore-test', { vmid: 105 }),
  (lab) => inPve(lab, '/nodes/chestnut/qemu/105/status/shutdown'),
]

/** All are due in the same minute, on the same guests. */
const schedules: ScheduleAction[] = [
  { kind: 'snapshot', guests: { vmids: [101, 103] }, 'keep-last': 2, keepDays: null },
  { kind: 'guest-updates', guests: { vmids: [101] } },
  { kind: 'reboot', guests: { vmids: [101, 104] } },
]

test('a week of ordinary work in a healthy cluster sends no alarm', { timeout: 900_000 }, async () => {
  const lab = await openLab()
  onTestFinished(() => lab.end())
  const pass = async (seconds: number) => {
    for (let passed = 0; passed < seconds; passed += 20) await stepTime(lab.world, 20)
  }
  await turnOn(lab.world, [101])
  const firstAt = new Date((lab.now() + 2 * hour) * 1000)
  const recurrence = { cron: `${firstAt.getUTCMinutes()} ${firstAt.getUTCHours()} * * *`, timeZone: 'UTC' }
  for (const [index, action] of schedules.entries()) {
    const body = { action, recurrence, key: String(index).repeat(32) }
    const { hash } = await lab.world.root.call('planSchedule', { params, body })
    await lab.world.root.call('saveSchedule', { params, body: { ...body, hash } })
  }
  const results = async () =>
    (await lab.world.root.call('listSchedules', { params })).flatMap((row) => row.results.map(({ state }) => state))

  for (const [day, work] of days.entries()) {
    await lab.step(firstAt.getTime() / 1000 + day * 24 * hour - lab.now())
    const isDone = (states: string[]) => states.length === (day + 1) * schedules.length && !states.includes('running')
    for (let minutes = 0; minutes < 30 && !isDone(await results()); minutes += 1) await pass(60)
    await work(lab)
    await pass(300)
    if (day === 2) await lab.restart()
    await lab.passNight()
    expect.soft(lab.messages.splice(0), `day ${day}`).toEqual([])
  }
  expect(await results()).toEqual(Array.from({ length: days.length * schedules.length }, () => 'succeeded'))
  expect((await setSystem(lab.world, 101)).installationsRun).toBe(1)
  expect((await lab.truth()).undeliveredJobs).toEqual([])
})
