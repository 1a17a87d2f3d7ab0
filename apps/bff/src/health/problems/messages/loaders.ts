/** Loads a catalogue of strings in one language. */
export const loaders = {
  errors: {
    en: async () => (await import('@steward/messages/en/errors')).errors,
    'zh-CN': async () => (await import('@steward/messages/zh-CN/errors')).errors,
  },
  refusals: {
    en: async () => (await import('@steward/messages/en/refusals')).refusals,
    'zh-CN': async () => (await import('@steward/messages/zh-CN/refusals')).refusals,
  },
  rules: {
    en: async () => (await import('@steward/diagnostics/messages/en/rules')).rules,
    'zh-CN': async () => (await import('@steward/diagnostics/messages/zh-CN/rules')).rules,
  },
  runs: {
    en: async () => (await import('@steward/runbooks/messages/en')).en.runs,
    'zh-CN': async () => (await import('@steward/runbooks/messages/zh-CN')).zhCN.runs,
  },
  stuck: {
    en: async () => (await import('@steward/diagnostics/messages/en/help')).help.stuck,
    'zh-CN': async () => (await import('@steward/diagnostics/messages/zh-CN/help')).help.stuck,
  },
}

/** Loads all strings about problems in one language. */
export const problemStringLoaders = {
  en: async () => (await import('@steward/diagnostics/messages/en')).en,
  'zh-CN': async () => (await import('@steward/diagnostics/messages/zh-CN')).zhCN,
}
