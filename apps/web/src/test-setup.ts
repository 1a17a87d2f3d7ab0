import { vi } from 'vitest'

// Test files share a process. Those that render pages must not find another file's query cache or language.
if (typeof document !== 'undefined') vi.resetModules()
