import { build, version } from '@steward/bff/version'
import { locales } from '@steward/messages'
import { Command, Option } from 'commander'
import { addChangeCommands } from './change/commands.ts'
import type { DiagnoseFlags } from './diagnose/options.ts'
import { serve } from './serve.ts'
import { exitWithError, UsageError, type BackupOptions, type ServerOptions } from './usage.ts'

/** Runs the command line. Each command loads its code only when it is used. */
export async function runCli(args: readonly string[]): Promise<void> {
  const program = createProgram()
  // Package managers may pass on a "--".
  const words = args.filter((arg) => arg !== '--')
  const [first = 'serve'] = words
  const isKnown =
    first.startsWith('-') || first === 'help' || program.commands.some((command) => command.name() === first)
  // Commander would treat an unknown command as an argument of the default command.
  if (!isKnown) exitWithError(new UsageError(`There is no command "${first}". See steward --help.`))
  await program.parseAsync(first === '--version' ? ['version'] : words, { from: 'user' }).catch(exitWithError)
}

const port = () => new Option('--port <number>', 'the port of the web page (8088)')
const host = () => new Option('--host <address>', 'the address to listen on: 0.0.0.0 for all (127.0.0.1)')
const dataDir = () => new Option('--data-dir <folder>', 'the directory with the database and the key')
const passwordFile = () => new Option('--password-file <file>', 'a file with the password, instead of typing it')

export function createProgram(): Command {
  const program = new Command('steward')
    .description('Steward monitors Proxmox VE clusters, explains problems and fixes them safely.')
    .configureHelp({ subcommandTerm: (command) => `steward ${command.name()} ${usageOf(command)}`.trim() })
    .configureOutput({ outputError: (text, write) => write(asSentence(text)) })
    .helpOption('-h, --help', 'print this help')
    .helpCommand('help [COMMAND]', 'print the options of a command')
  const command = (name: string, description: string, isDefault = false) =>
    program.command(name, { isDefault }).description(description).showHelpAfterError(`See steward ${name} --help.`)

  const server = command('serve', 'start the server and print its address (the default)', true)
    .addOption(port())
    .addOption(host())
    .addOption(dataDir())
    .action((options: ServerOptions) => serve(options))
  program.addHelpText('after', () => {
    const lines = server.options.map(({ flags, description }) => `  ${flags.padEnd(21)}${description}`)
    return `\nOptions of the server:\n${lines.join('\n')}\n\nEnvironment variables such as STEWARD_PORT have the same effect: see "Running Steward".`
  })

  command('demo', 'start a simulated home lab; its data is deleted on exit')
    .addOption(port())
    .addOption(host())
    .option('--scenario <name>', 'the simulated cluster (home-lab)')
    .option('--world <file>', 'a simulated cluster from a world file')
    .option('--speed <factor>', 'how much faster tasks run (1)')
    .option('--pve <version>', 'the simulated version of Proxmox VE')
    .option('--guests <number>', 'the number of guests in the scenario "large" (5000)')
    .action(startDemo)

  addChangeCommands(command)

  addDiagnose(command('diagnose', 'check a cluster once and print its problems; changes nothing'))

  command('explain', 'name the cause of a failure in a task log or journal excerpt')
    .argument('[FILE]', 'the log; without it, standard input')
    .option('--json', 'print JSON instead of text')
    .option('--lang <language>', `${locales.join(' or ')} (en)`)
    .action(async (file: string | undefined, flags: { json?: boolean; lang?: string }) =>
      (await import('./explain/explain.ts')).explainCommand(file, flags),
    )

  command('backup', 'write Steward’s own data to one encrypted file')
    .argument('[FILE]', 'the file to create (steward-DATE.backup)')
    .addOption(dataDir())
    .addOption(passwordFile())
    .action(async (file: string | undefined, options: BackupOptions) =>
      (await import('./backup.ts')).backupCommand(file, options),
    )

  command('restore', 'restore a backup, or the data from before the last update')
    .argument('[FILE]', 'the backup; without it, the data from before the last update')
    .addOption(dataDir())
    .addOption(passwordFile())
    .action(async (file: string | undefined, options: BackupOptions) =>
      (await import('./restore.ts')).restoreCommand(file, options),
    )

  command('versions', 'write all stored versions of the clusters’ settings as files')
    .argument('<FOLDER>', 'the directory for the files')
    .addOption(dataDir())
    .action(async (folder: string, options: ServerOptions) =>
      (await import('./versions.ts')).exportVersionsCommand(folder, options),
    )

  command('version', 'print the version (also: --version)').action(() =>
    // Scripts get the bare version, without the build stamp.
    console.log(process.stdout.isTTY && build?.stamp ? `${version}+${build.stamp}` : version),
  )
  return program
}

const usageOf = ({ registeredArguments }: Command) =>
  registeredArguments.map((argument) => (argument.required ? argument.name() : `[${argument.name()}]`)).join(' ')

/** Turns Commander's "error: lower-case message" into a sentence. */
const asSentence = (text: string) =>
  text.replace(/^error: (.)(.*?)\.?$/m, (_line, first: string, rest: string) => `${first.toUpperCase()}${rest}.`)

async function startDemo({ port: ownPort, host: ownHost, ...world }: Record<string, string>) {
  if (ownPort !== undefined) process.env['STEWARD_PORT'] = ownPort
  if (ownHost !== undefined) process.env['STEWARD_HOST'] = ownHost
  const { runDemo: demo } = await import('./demo/demo.ts')
  await demo(Object.entries(world).flatMap(([name, value]) => [`--${name}`, value]))
}

const repeated = (value: string, earlier: readonly string[] = []) => [...earlier, value]

function addDiagnose(command: Command) {
  command
    .usage('--url https://HOST:8006 --fingerprint AA:BB:... --token-file FILE')
    .option('--url <url>', 'the address of a node; repeat it to compare what each node reports', repeated)
    .option(
      '--fingerprint <sha256>',
      'the fingerprint of a node’s certificate, one for each --url in the same order (default: certificates that this system trusts)',
      repeated,
    )
    .option(
      '--token-file <file>',
      'a file with one line: user@realm!name=secret (PVEAuditor is enough for most rules; journals need Sys.Syslog)',
    )
    .option(
      '--guest <vmid or name>',
      'say why this guest does not boot, has no network, is slow or stuck (exit status 1 with a cause)',
    )
    .option('--profile <name>', 'home or production: rules and thresholds (home)')
    .option('--evidence', 'also print the values, API calls and times behind each problem')
    .option('--json', 'print JSON instead of text')
    .option('--lang <language>', `${locales.join(' or ')} (en)`)
    .option('--guests <number>', 'check the configuration of at most this many guests (500)')
    .option('--world <file>', 'also write a copy of the cluster for the demo, with anonymized names and addresses')
    .option('--quick', 'skip guest configurations, snapshots and guest agents')
    .addHelpText(
      'after',
      `
There is no history: problems are printed without a waiting time, and rules that
need several updates are listed as not checked.

Exit status: 0 no problems or notices only, 1 warning, 2 critical, 3 could not check.`,
    )
    // Usage errors exit with 3, because status 1 means that a warning was found.
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 3))
    .action(async (flags: DiagnoseFlags) => (await import('./diagnose/diagnose.ts')).diagnose(flags))
}
