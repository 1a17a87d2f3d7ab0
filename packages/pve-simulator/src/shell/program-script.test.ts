import { execFile } from 'node:child_process'
import { expect, onTestFinished, test } from 'vitest'
import { startControlServer } from '../control/server.ts'
import { Simulator } from '../simulator.ts'
import { programScript } from './program-script.ts'
import { simulatedPrograms } from './programs.ts'

test.each(['bash', 'sh'])('in %s, a script returns the output and exit status of its program', async (shell) => {
  const simulator = new Simulator({ scenario: 'healthy', pve: '9.2', speed: 1, port: 0, controlPort: 0, heldAt: 1e12 })
  onTestFinished(() => simulator.stop())
  await startControlServer(simulator, 0)
  const { control, world } = simulator
  for (const [program = '', ...words] of [
    ['pvecm', 'status'],
    ['qm', 'unlock', '客户机 "1"\n', ''],
  ]) {
    const script = programScript({ control, node: 'ash', program }, shell === 'bash')
    const result = await new Promise((resolve) => {
      execFile(shell, [...(shell === 'bash' ? ['--norc'] : []), '-c', script, program, ...words], (error, output) =>
        resolve({ status: error?.code ?? 0, output }),
      )
    })
    expect(result).toEqual(await simulatedPrograms[program]?.(world, world.nodes.get('ash')!, words))
  }
})
