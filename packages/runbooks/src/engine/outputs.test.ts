import { beforeEach, describe, expect, test } from 'vitest'
import { toPlannedAct } from '../acts.ts'
import type { Step } from '../step.ts'
import { rawAct } from '../testing/raw-act.ts'
import { output, path, text } from '../text.ts'
import { makePlan } from './plan.ts'
import { openToy, toySays, toyStep, type Toy } from './testing/toy.ts'
import { transition } from './transition.ts'

let toy: Toy
const world = () => toy
let free = 105
beforeEach(() => (free = 105))

const vmid = output('allocate', 'vmid')
const allocate: Step = {
  id: 'allocate',
  title: toySays('allocate'),
  act: null,
  verify: async () => null,
  outputs: { vmid: async () => free },
  undo: 'nothing-to-undo',
}
const secret = { secret: 'password', id: 'a'.repeat(24) }
const create = rawAct('POST', path`/nodes/${'a'}/qemu/${vmid}/clone`, {
  parameters: { value: 1, disk: text`nas:${vmid}/disk one`, password: text`${secret}` },
  shell: ['qm', 'clone', text`${vmid}`, '--name', 'it’s'],
  task: { types: ['qmclone'], id: text`${vmid}` },
})

describe('the output of a step', () => {
  test('is in the call of a later step, and saved with it before it is sent', async () => {
    toy = openToy([allocate, toyStep(world, 1, { act: create })])
    toy.answers = [
      () => {
        expect(toy.disk().steps[1]?.intent?.act).toMatchObject({
          path: '/nodes/a/qemu/105/clone',
          parameters: { disk: 'nas:105/disk one', password: [secret] },
          shell: ['qm', 'clone', '105', '--name', 'it’s'],
          task: { id: '105' },
        })
        toy.value = 1
        return { kind: 'done' }
      },
    ]
    expect(await toy.go()).toMatchObject({ state: 'succeeded', steps: [{ outputs: { vmid: 105 } }, {}] })
  })

  test('is known to the checks after a restart, even if another value is free by then', async () => {
    const seen: number[] = []
    const steps = [allocate, toyStep(world, 1, { act: create })]
    toy = openToy(steps, (known) => [
      allocate,
      toyStep(world, 1, { act: create, guard: async () => (seen.push(known(vmid)), null) }),
    ])
    toy.shut = 'freeze'
    await toy.go()
    free = 106
    toy.shut = null
    expect((await toy.restart()).state).toBe('succeeded')
    expect(seen).toEqual([105])
  })

  test('is read again if the step that failed has changed nothing', async () => {
    toy = openToy([toyStep(world, 0), allocate, toyStep(world, 1, { act: create })])
    toy.answers = [() => ({ kind: 'done' }), () => ({ kind: 'refused', words: 'VM 105 already exists' })]
    Object.assign(toy.run.steps[0]!, { changed: true })
    expect((await toy.go()).state).toBe('needs-attention')
    free = 106
    transition(toy.run, { kind: 'retry' })
    expect((await toy.go()).steps[2]?.intent?.act).toMatchObject({ path: '/nodes/a/qemu/106/clone' })
  })
})

describe('a plan', () => {
  const plan = (...steps: Step[]) =>
    makePlan(
      {
        id: 'guest-power',
        input: { parse: (value: unknown) => value } as never,
        subject: () => ({ kind: 'guest', id: '1' }),
        read: async () => null,
        title: () => toySays('title'),
        checks: () => [],
        steps: () => steps,
        impact: () => ({ downtime: 'none', data: 'none', says: null }),
        permissions: [],
      },
      { password: secret },
      toy.ports.pve,
    )

  test('marks secrets and values that are not known yet', async () => {
    const { steps, identity } = await plan(allocate, toyStep(world, 1, { act: create }))
    expect(steps[1]?.act).toMatchObject({
      path: ['/nodes/a/qemu/', { output: 'vmid', step: 1 }, '/clone'],
      parameters: { password: [{ secret: 'password' }] },
      shell: ['qm clone ', { output: 'vmid', step: 1 }, " --name 'it’s'"],
    })
    expect(identity).not.toContain(secret.id)
  })

  test('is refused if a step needs an output that no earlier step has', async () => {
    await expect(plan(toyStep(world, 1, { act: create }), allocate)).rejects.toThrow('no earlier step produces')
  })

  test('does not mistake typed text for a reference', () => {
    const typed = '{"output":"vmid","of":"allocate"} ‹VMID from step 1›'
    const act = toPlannedAct(rawAct('POST', '/x', { parameters: { name: typed } }))
    expect(act).toMatchObject({ parameters: { name: typed } })
  })
})
