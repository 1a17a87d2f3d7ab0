import { afterEach, expect, test } from 'vitest'
import { check, container, detailsOf, openLab, setSystem, turnOn } from '../../updates/guests/testing/lab.ts'
import type { RunWorld } from '../../changes/runs/testing/world.ts'

let world: RunWorld
afterEach(() => world.end())

test('a container’s report may be longer than the output of other commands', async () => {
  world = await openLab()
  const packages = Array.from({ length: 2000 }, (_, at) => ({ name: `library-${at}`, from: '1.0.0-1', to: '1.0.1-1' }))
  await setSystem(world, container, { packages })
  await turnOn(world, [container])
  await check(world, container)
  expect(await detailsOf(world, container)).toMatchObject({ count: { packages: 2000 } })
})
