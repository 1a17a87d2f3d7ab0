import { applyOptions, demoOptions, end, help, readArguments, serverOptions, WrongUse } from './usage.ts'

/** The command `steward`. Each part of it is loaded only when it is asked for. */
async function run(command: string, args: readonly string[]): Promise<void> {
  switch (command) {
    case 'serve': {
      applyOptions(readArguments(args, serverOptions).values, process.env)
      return void (await import('../../bff/src/main.ts'))
    }
    case 'demo':
      return startDemo(args)
    case 'diagnose':
      return (await import('./diagnose/diagnose.ts')).diagnose(args)
    case 'backup':
      return (await import('./backup.ts')).backup(args)
    case 'restore':
      return (await import('./restore.ts')).restore(args)
    case 'versions':
      return (await import('./versions.ts')).versions(args)
    case 'version': {
      const { version, build } = await import('../../bff/src/version.ts')
      // Scripts get the version alone, as they always have.
      return console.log(process.stdout.isTTY && build?.stamp ? `${version}+${build.stamp}` : version)
    }
    default:
      throw new WrongUse(`There is no command "${command}". See steward --help.`)
  }
}

async function startDemo(args: readonly string[]) {
  const { port, host, ...world } = readArguments(args, demoOptions).values
  if (port !== undefined) process.env['STEWARD_PORT'] = port
  if (host !== undefined) process.env['STEWARD_HOST'] = host
  const { demo } = await import('./demo/demo.ts')
  await demo(Object.entries(world).flatMap(([name, value]) => [`--${name}`, value]))
}

const [first = 'serve', ...rest] = process.argv.slice(2)
const [command, args] = first.startsWith('-') ? ['serve', [first, ...rest]] : [first, rest]
if (command !== 'diagnose' && args.some((arg) => arg === '--help' || arg === '-h')) console.log(help)
else if (first === 'help') console.log(help)
else if (first === '--version') await run('version', []).catch(end)
else await run(command, args).catch(end)
