import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { affectedStages } from './affected.ts'
import { formatReport, startCpuMeter } from './cost-report.ts'
import { runStage, selectStages } from './stages.ts'

const namesOf = (stages: readonly { name: string }[]) => stages.map(({ name }) => name)
const exitWith = (code: number) => ['sh', '-c', `exit ${code}`] as const

test('the browser is looked for first, and no stage runs twice', () => {
  expect(namesOf(selectStages(['fast', 'unit']))).toEqual(['find-browser', 'static', 'unit', 'browser'])
})

test('an unknown stage is an error that lists the known ones', () => {
  expect(() => selectStages(['fast', 'unti'])).toThrow(/unti.*static, unit/)
})

test('the jobs of the workflow run every stage', () => {
  const { jobs } = parse(readFileSync(join(import.meta.dirname, '../../.github/workflows/check.yml'), 'utf8'))
  expect(['find-browser', ...jobs.check.strategy.matrix.stage]).toEqual(namesOf(selectStages(['fast', 'slow'])))
})

test('a stage fails if one of its commands does', async () => {
  expect(await runStage({ name: '', groups: [[exitWith(0)], [exitWith(0)]] })).toBe(true)
  expect(await runStage({ name: '', groups: [[exitWith(0), exitWith(1)], [exitWith(0)]] })).toBe(false)
})

test.each([
  ['docs/api.md', ['affected'], 'tools/documents.test.ts'],
  ['apps/bff/src/a.slow.test.ts', ['affected', 'changed-slow'], 'slow'],
  ['apps/web/src/A.tsx', ['find-browser', 'affected', 'browser'], '@main'],
  ['e2e/journeys/yaml.e2e.ts', ['find-browser', 'affected', 'browser'], ' yaml.e2e.ts'],
  [
    'packages/pve-simulator/src/a.ts',
    ['find-browser', 'affected', 'browser'],
    'packages/testing/src/start-simulator.ts',
  ],
  ['pnpm-lock.yaml', ['unit'], 'fast'],
])('a change of %s runs %j', (file, names, argument) => {
  const stages = affectedStages([file])
  expect(namesOf(stages)).toEqual(names)
  expect(stages.flatMap(({ groups }) => groups.flat(2))).toContain(argument)
})

test('the CPU time of a process that leaves the tree still counts', () => {
  const samples = [10, 4, 7]
  const cpuSeconds = startCpuMeter(() => samples.shift() ?? 7)
  expect([cpuSeconds(), cpuSeconds(), cpuSeconds()]).toEqual([10, 10, 13])
})

test.runIf(process.platform === 'linux')('the CPU time of child processes counts', () => {
  const cpuSeconds = startCpuMeter()
  const before = cpuSeconds()
  execFileSync(process.execPath, ['-e', 'while (process.cpuUsage().user + process.cpuUsage().system < 300_000);'])
  expect(cpuSeconds() - before).toBeGreaterThan(0.2)
})

test('the report adds up the tests of a file, and lists ten files', () => {
  const files = Array.from({ length: 12 }, (_, index) => ({ file: `file-${index}`, cpuSeconds: index }))
  const report = formatReport([], [...files, { file: 'file-1', cpuSeconds: 11 }])
  const listed = report.match(/\d+ +file-\d+/g)
  expect(listed).toHaveLength(10)
  expect(listed?.slice(0, 2)).toEqual(['12  file-1', '11  file-11'])
})
