import { vi } from 'vitest'

if (typeof document !== 'undefined') {
  // Test files share a process. Those that render pages must not find another file's query cache or language.
  vi.resetModules()
  // No test measures time; the default of one second is too short for a busy machine.
  const { configure } = await import('@testing-library/react')
  configure({ asyncUtilTimeout: 60_000 })
}
