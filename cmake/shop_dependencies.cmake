# Libraries that only the shop links. Applications built on the runtime need none of them.
set(shop_requirement QUIET)
if(PROJECT_IS_TOP_LEVEL)
  set(shop_requirement REQUIRED)
endif()
pkg_check_modules(printing ${shop_requirement} IMPORTED_TARGET
                  pangocairo pangofc harfbuzz-subset libqpdf)

usher_dependency(dep_printing $<TARGET_NAME_IF_EXISTS:PkgConfig::printing> zint)
# qpdf 11 warns unless a program says that it uses std::shared_ptr.
target_compile_definitions(dep_printing INTERFACE POINTERHOLDER_TRANSITION=4)
usher_dependency(dep_cctz cctz)
usher_dependency(dep_cmark cmark)
usher_dependency(dep_icu_formats icui18n)
usher_dependency(dep_oath oath)
usher_dependency(dep_sodium sodium)
usher_dependency(dep_zxcvbn zxcvbn)
usher_dependency(dep_zlib z)
usher_dependency(dep_csv csv)  # libcsv has no pkg-config file
