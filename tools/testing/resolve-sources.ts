/**
 * A setup file for Vitest projects that use Node's own loader. Vitest sends each resolved import to its main process, for
 * a watch mode that we do not use. Our relative imports name their file, so they are resolved before Vitest sees them.
 */
import { registerHooks } from 'node:module'

// Setup files are evaluated again for each test file.
const isRegistered = Symbol.for('steward.resolves-sources')

if (!(isRegistered in globalThis)) {
  Reflect.set(globalThis, isRegistered, true)
  registerHooks({
    resolve: (specifier, context, nextResolve) =>
      specifier.startsWith('.') && specifier.endsWith('.ts')
        ? { url: new URL(specifier, context.parentURL).href, format: 'module-typescript', shortCircuit: true }
        : nextResolve(specifier, context),
  })
}
