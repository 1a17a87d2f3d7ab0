import { locales } from '@steward/messages'
import { Option, type Command } from 'commander'
import type { ChangeFlags } from './actions.ts'
import { decisions } from './decisions.ts'

const actions = () => import('./actions.ts')

/** Declares the commands that make changes through a running Steward. */
export function addChangeCommands(command: (name: string, description: string) => Command): void {
  const apply = command('apply', 'create and change guests to match a YAML document')
    .argument('<FILE>', 'the document; - for standard input')
    .action(async (file: string, flags: ChangeFlags) => (await actions()).applyCommand(file, flags))

  const run = command('run', 'plan and make any change; without arguments, list them')
    .argument('[RUNBOOK]', 'the kind of change, such as guest-power')
    .argument('[FIELDS...]', 'its input, such as vmid=101 action=start')
    .option('--input <file>', 'the input as YAML or JSON; - for standard input')
    // Commander's own help cannot wait for the server.
    .helpOption(false)
    .option('-h, --help', 'print this help; with --url also the runbooks, or the fields of one')
    .action(async (runbook: string | undefined, fields: string[], flags: ChangeFlags) => {
      if (flags.help && runbook === undefined) {
        run.outputHelp()
        if (!flags.url) return
      }
      await (await actions()).runCommand(runbook, fields, flags)
    })

  const follow = command('follow', 'show the progress of a change, or decide how it goes on')
    .argument('<RUN>', 'its number, such as 12')
    .addOption(new Option('--decide <decision>', 'send this decision first').choices(Object.keys(decisions)))
    .action(async (id: string, flags: ChangeFlags) => (await actions()).followCommand(id, flags))

  for (const planning of [apply, run])
    planning
      .option('--dry-run', 'only print the plan')
      .option('-y, --yes', 'do not ask; never enough to detach a disk or destroy data')
      .option('--confirm <name>', 'confirm such a plan with the name that it asks for')

  for (const connecting of [apply, run, follow])
    connecting
      .addOption(new Option('--url <url>', 'the address of Steward').env('STEWARD_URL'))
      .option('--token-file <file>', 'a file with a PVE API token, user@realm!name=secret (or set PVE_TOKEN)')
      .addOption(new Option('--ca-file <file>', 'Steward’s root certificate').env('STEWARD_CA_FILE'))
      .option('--cluster <id>', 'the cluster (if Steward has several)')
      .option('--lang <language>', `${locales.join(' or ')} (en)`)
      .addHelpText(
        'after',
        `
Exit status: 0 done or nothing to do, 1 invalid input, 2 blocked, 3 not confirmed,
4 failed, 5 waits for a person, 6 no connection or token refused, 130 interrupted.
`,
      )
}
