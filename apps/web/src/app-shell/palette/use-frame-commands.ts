import { useNavigate } from '@tanstack/react-router';
import type { ControlBody, EnsembleView } from '@vivarium/contract';
import { useMemo } from 'react';
import { askControl } from '../../shared/control/ask-control.ts';
import { controlText, effectOf } from '../../shared/control/effect.ts';
import { type ControlTranslate, useControlTexts } from '../../shared/control/en.ts';
import { listMemberControls } from '../../shared/control/member-controls.ts';
import { needsIntent, type SendControls, useSendControls } from '../../shared/control/use-control.ts';
import { currentEnsemble, isHome } from '../../shared/http/address.ts';
import { switchLanguage, useFaultText, useLanguage, useTranslate } from '../../shared/i18n/language.ts';
import { isLeadingMember } from '../../shared/member/appearance.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { pauseMotion, useMotion } from '../../shared/stores/motion.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { manualAddress } from '../../shared/ui/links/manual-link.tsx';
import { copyText } from '../../shared/ui/output/copy.ts';
import { showToast } from '../../shared/ui/overlays/toast.ts';
import { linkBack } from '../link-back.ts';
import { MENU, PAGES } from '../pages.ts';
import { chooseTheme, THEMES } from '../theme.ts';
import type { PaletteCommand } from './commands.ts';
import { usePaletteTexts } from './en.ts';

/** The manual's start, and the procedures that have no page of their own. */
const MANUAL_TOPICS = ['start', 'restart', 'replace', 'restore'] as const;

/** Commands that are available on every page: open a page, control a member, change the theme. */
export function useFrameCommands(onHelp: () => void): readonly PaletteCommand[] {
  const t = useTranslate();
  const tPalette = usePaletteTexts();
  const tControl = useControlTexts();
  const faultText = useFaultText();
  const { send } = useSendControls();
  const disabledReason = useRightDisabledReason('operate');
  const language = useLanguage();
  const navigate = useNavigate();
  const ensemble = useStream((state) => state.ensemble);
  const { isPaused, isReduced } = useMotion();
  return useMemo(() => {
    const pages = (isHome ? [] : PAGES).map((page) => ({
      id: `go ${page.name}`,
      text: tPalette('go', { page: t(page.name) }),
      keys: page.letter && `G ${page.letter}`,
      run: () => void navigate(linkBack(page)),
    }));
    const entries = (isHome ? [] : MENU).flatMap(({ name, pages: [first] }) =>
      // An entry can have the name of one of its pages, and two rows must not share an id.
      name === undefined || PAGES.some((page) => page.name === name)
        ? []
        : {
            id: `go ${name}`,
            text: tPalette('go', { page: t(name) }),
            run: () => void navigate(linkBack(first)),
          },
    );
    const members = (ensemble?.members ?? []).map(({ id, name }) => ({
      id: `member ${id}`,
      text: tPalette('member', { name }),
      run: () =>
        void navigate({
          to: '/c/$conn/ensemble',
          params: { conn: currentEnsemble },
          search: { member: String(id) },
        }),
    }));
    const appearanceCommands: PaletteCommand[] = [
      ...THEMES.map((theme) => ({
        id: `theme ${theme}`,
        text: tPalette('theme', { theme: t(`theme.${theme}`) }),
        run: () => chooseTheme(theme),
      })),
      {
        id: 'language',
        text: language === 'zh' ? 'English' : '简体中文',
        run: () => void switchLanguage(language === 'zh' ? 'en' : 'zh', true),
      },
      {
        id: 'motion',
        text: t(isPaused ? 'motion.resume' : 'motion.pause'),
        keys: '.',
        disabledReason: isReduced ? t('motion.reduced') : null,
        run: () => pauseMotion(!isPaused),
      },
      {
        id: 'link',
        text: tPalette('copyLink'),
        run: () => copyText(location.href, tPalette('linkCopied')),
      },
      ...MANUAL_TOPICS.map((topic) => ({
        id: `manual ${topic}`,
        text: tPalette(`manual.${topic}`),
        run: () => void window.open(manualAddress(topic, language), '_blank', 'noreferrer'),
      })),
      { id: 'keys', text: tPalette('keys'), keys: '?', run: onHelp },
    ];
    const controls = memberCommands(ensemble, tControl, faultText, send).map((command) => ({
      ...command,
      disabledReason,
    }));
    return [...pages, ...entries, ...members, ...controls, ...appearanceCommands];
  }, [
    ensemble,
    t,
    tPalette,
    tControl,
    faultText,
    send,
    disabledReason,
    language,
    navigate,
    isPaused,
    isReduced,
    onHelp,
  ]);
}

function memberCommands(
  ensemble: EnsembleView | null,
  t: ControlTranslate,
  faultText: ReturnType<typeof useFaultText>,
  send: SendControls,
): PaletteCommand[] {
  if (ensemble === null) return [];
  const command = (control: ControlBody, name: string): PaletteCommand => ({
    id: `control ${name}`,
    text:
      control.action === 'isolate' || control.action === 'rejoin'
        ? t(`search.${control.action}`, { action: name })
        : name,
    note: effectOf(ensemble, [control], t).text,
    run: () => {
      if (needsIntent(ensemble, control)) askControl(control);
      else void send(ensemble, [control], (fault) => showToast(`${fault.code}: ${faultText(fault).meaning}`));
    },
  });
  return ensemble.members.flatMap((member) =>
    listMemberControls(ensemble, member).flatMap((control) => {
      const { action } = control;
      const names = [controlText('act', ensemble, [control], t)];
      if ((action === 'kill' || action === 'isolate') && isLeadingMember(member, ensemble.standing))
        names.push(t(`${action}Leader`));
      return names.map((name) => command(control, name));
    }),
  );
}
